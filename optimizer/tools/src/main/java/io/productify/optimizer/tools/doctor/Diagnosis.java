package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.Search;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks one application with the queries that its plans would send. */
record Diagnosis(
    PrometheusSettings settings,
    SignalSettings signals,
    ScalingTarget target,
    Instant now,
    Platform platform) {

  /** A load is there if most of this many newest points are. */
  private static final int NEWEST_POINTS = 3;

  private static final int MAX_SUGGESTIONS = 5;
  private static final int SLOWEST_SCRAPE_SECONDS = 60;

  /**
   * Reads Prometheus.
   *
   * @param loads all loads that it has
   */
  List<Finding> findings(List<FoundLoad> loads) {
    MetricsReading reading = PrometheusReader.reading(settings, target, now);
    MetricsWindow window = reading.window();
    Optional<Double> rate = window.median(Series.REQUEST_RATE, NEWEST_POINTS);
    if (target.isCpu()) {
      String remedy = reading.search().map(Search::remedy).orElse("wait for another scrape");
      return rate.isEmpty()
          ? List.of(Finding.fault("load", "no CPU; " + remedy))
          : new CpuDiagnosis(window, platform).findings();
    }
    Optional<Double> newest = window.median(Series.REQUEST_RATE, 1).or(() -> rate);
    List<FoundLoad> own = loads.stream().filter(each -> each.load().equals(namedLoad())).toList();
    List<Finding> findings = new ArrayList<>();
    String unit = isQueue() ? " items/s" : " requests/s";
    findings.add(
        newest.isPresent()
            ? Finding.ok("load", TextTable.decimal(newest.get(), 1) + unit)
            : noLoad(reading, own.isEmpty() ? loads : List.of()));
    scrapeInterval(own).ifPresent(findings::add);
    namesakes(own).ifPresent(findings::add);
    if (newest.isPresent()) {
      findings.addAll(ofItsKind(window, loads));
      reading.blindSpots().forEach(text -> findings.add(Finding.note("blind spot", text)));
    }
    if (platform == Platform.NOMAD
        && !isQueue()
        && !isOfAModel()
        && (newest.isPresent() || !own.isEmpty())) {
      findings.add(allocations(reading));
    }
    return findings;
  }

  /** Checks what a queue, model servers or a service with requests need beside their load. */
  private List<Finding> ofItsKind(MetricsWindow window, List<FoundLoad> loads) {
    if (isQueue()) {
      return new QueueDiagnosis(PrometheusReader.queue(settings, target, now)).findings();
    }
    if (isOfAModel()) {
      return new ModelDiagnosis(window, platform).findings();
    }
    List<Finding> findings = new ArrayList<>(List.of(responseTime(window)));
    if (!window.present().contains(Series.RESPONSE_TIME)) {
      findings.add(guessedCapacity());
    }
    int step = settings.window().stepSeconds();
    TimeGrid minutes = TimeGrid.endingAt(now, step, 1 + LatencyCapacity.STEP_SECONDS / step);
    UsageHistory newest = PrometheusReader.latencies(settings, signals, target, minutes);
    findings.add(histogram(newest));
    findings.add(pastCounts(newest));
    findings.addAll(new SightDiagnosis(target.identity(), sources(), platform).findings(loads));
    return findings;
  }

  /** Returns the first fault, or else the load. */
  Finding load(List<FoundLoad> loads) {
    sources().requireReadable(namedLoad());
    List<Finding> all = findings(loads);
    return all.stream().filter(Finding::isFault).findFirst().orElse(all.get(0));
  }

  /** Returns the policy, the labels or the resource to paste. */
  String configuration() {
    return platform.configuration(target, isQueue(), isOfAModel());
  }

  boolean isOfAModel() {
    return sources().firstTokenSeconds(namedLoad()).isPresent();
  }

  boolean isQueue() {
    return sources().isQueue(namedLoad());
  }

  LoadSources sources() {
    return settings.series().sources();
  }

  NamedLoad namedLoad() {
    return target.identity().loadOrDefault();
  }

  private Finding noLoad(MetricsReading reading, List<FoundLoad> others) {
    String similar =
        suggestions(
            PrometheusReader.similar(target, others).stream()
                .map(each -> platform.setting("load", each.load().text()))
                .distinct());
    Search search = reading.search().orElseThrow();
    return Finding.fault(
        "load",
        "no request rate from %s; %s"
            .formatted(
                String.join(", ", search.series()),
                similar.isEmpty() ? search.remedy() : "Prometheus has a similar name: " + similar));
  }

  /** Returns the first few of some values that a user could set. */
  static String suggestions(Stream<String> values) {
    return values.limit(MAX_SUGGESTIONS).collect(Collectors.joining(" or "));
  }

  private Optional<Finding> scrapeInterval(List<FoundLoad> own) {

    return own.stream()
        .flatMap(each -> each.scrapeIntervalSeconds().stream().boxed())
        .max(Integer::compare)
        .map(seconds ->
            seconds <= SLOWEST_SCRAPE_SECONDS
                ? Finding.ok("interval", seconds + " s")
                : Finding.note(
                    "interval",
                    "%d s, so a surge is seen minutes late: export and scrape it at least once a minute"
                        .formatted(seconds)));
  }

  private Optional<Finding> namesakes(List<FoundLoad> own) {
    Identity identity = target.identity();
    if (own.size() < 2 || !identity.matchers().isEmpty() || !identity.namespace().isEmpty()) {
      return Optional.empty();
    }
    Stream<String> matchers =
        own.stream()
            .map(each -> LabelMatcher.text(each.matchers()))
            .filter(each -> !each.isEmpty());
    String text =
        "%d applications have it, and their loads add up: set %s to %s"
            .formatted(own.size(), platform.key("load_matchers"), suggestions(matchers));
    return Optional.of(Finding.note("name", text));
  }

  private Finding responseTime(MetricsWindow window) {
    return window
        .level(Series.RESPONSE_TIME)
        .map(time -> Finding.ok("response time", TextTable.four(1000 * time) + " ms"))
        .orElse(
            Finding.note(
                "response time",
                "not measured, so requests that wait are not noticed: name a load that has a histogram"));
  }

  private Finding guessedCapacity() {
    return Finding.note(
        "capacity",
        "a guess from the replica's size, so no served share is reported: set %s to what one replica serves, in the unit of the load"
            .formatted(platform.key("requests_per_second_per_replica")));
  }

  private Finding pastCounts(UsageHistory newest) {
    String subject = "past counts";
    return newest.has(Usage.RUNNING)
        ? Finding.ok(subject, "found, so the history can tell a capacity")
        : Finding.note(
            subject,
            "none, so the history tells no capacity: turn on the proxy's health checks"
                + switch (platform) {
                  case NOMAD -> ", or scrape Nomad";
                  case SWARM -> "";
                  case KUBERNETES ->
                      ", or scrape kube-state-metrics and name the workload with --namespace and --app";
                });
  }

  private static Finding histogram(UsageHistory newest) {
    return newest.has(Usage.LATENCY_SECONDS)
        ? Finding.ok("histogram", "has buckets; latency_ms should be one of their bounds")
        : Finding.note("histogram", "no buckets with requests: export them if you set latency_ms");
  }

  private Finding allocations(MetricsReading reading) {
    String subject = "Nomad's series";
    if (reading.sizeDoubt().isPresent()) {
      return Finding.note(subject, reading.sizeDoubt().get());
    }
    if (reading.allocation().isPresent()) {
      Allocation size = reading.allocation().get();
      return Finding.ok(
          subject,
          "a replica has %s MHz and %s MiB"
              .formatted(
                  TextTable.four(size.cpuMhz()), TextTable.four(size.memoryBytes() / (1 << 20))));
    }
    return Finding.note(
        subject,
        target.replicas().identity().job().isEmpty()
            ? "not checked. The plugin takes the job and the group from Nomad; to check their series here, add --job and --group"
            : "none of this job: check namespace, group and job, which is its name and not its ID, and set publish_allocation_metrics in Nomad");
  }
}
