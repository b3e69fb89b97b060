package io.productify.optimizer.tools.doctor;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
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
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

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

  /** The effect of a finding. */
  enum State {
    OK,
    /** A feature is not available, or a count may be too high. */
    NOTE,
    /** There is no plan, or none that follows the load. */
    FAULT;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The result of one check; unless it is ok, the text has the remedy. */
  record Finding(State state, String subject, String text) {}

  /**
   * Reads Prometheus.
   *
   * @param loads all loads that it has
   */
  List<Finding> findings(List<FoundLoad> loads) {
    MetricsReading reading = PrometheusReader.reading(settings, target, now);
    if (target.isCpu()) {
      return reading.window().median(Series.REQUEST_RATE, NEWEST_POINTS).isEmpty()
          ? List.of(
              new Finding(
                  State.FAULT,
                  "load",
                  "no CPU; "
                      + reading.search().map(Search::remedy).orElse("wait for another scrape")))
          : new CpuDiagnosis(reading.window(), platform).findings();
    }
    List<FoundLoad> own =
        loads.stream()
            .filter(each -> each.load().equals(target.identity().loadOrDefault()))
            .toList();
    Optional<Double> rate =
        reading
            .window()
            .median(Series.REQUEST_RATE, 1)
            .or(() -> reading.window().median(Series.REQUEST_RATE, NEWEST_POINTS));
    List<Finding> findings = new ArrayList<>();
    Optional<Finding> interval = scrapeInterval(own);
    if (rate.isPresent()) {
      findings.add(
          new Finding(
              State.OK,
              "load",
              TextTable.decimal(rate.get(), 1) + (isQueue() ? " items/s" : " requests/s")));
    } else {
      findings.add(noLoad(reading, own.isEmpty() ? loads : List.of()));
    }
    interval.ifPresent(findings::add);
    namesakes(own).ifPresent(findings::add);
    if (rate.isPresent() && isQueue()) {
      findings.addAll(new QueueDiagnosis(PrometheusReader.queue(settings, target, now)).findings());
    } else if (rate.isPresent() && isOfAModel()) {
      findings.addAll(new ModelDiagnosis(reading.window(), platform).findings());
    } else if (rate.isPresent()) {
      findings.add(responseTime(reading.window()));
      guessedCapacity(reading.window()).ifPresent(findings::add);
      int step = settings.window().stepSeconds();
      UsageHistory newest =
          PrometheusReader.latencies(
              settings,
              signals,
              target,
              TimeGrid.endingAt(now, step, 1 + LatencyCapacity.STEP_SECONDS / step));
      findings.add(histogram(newest));
      findings.add(pastCounts(newest));
      findings.addAll(
          new SightDiagnosis(target.identity(), settings.series().sources(), platform)
              .findings(loads));
    }
    if (rate.isPresent()) {
      reading
          .blindSpots()
          .forEach(text -> findings.add(new Finding(State.NOTE, "blind spot", text)));
    }
    if (platform == Platform.NOMAD
        && !isQueue()
        && !isOfAModel()
        && (rate.isPresent() || !own.isEmpty())) {
      findings.add(allocations(reading));
    }
    return findings;
  }

  /** Returns the first fault, or else the load. */
  Finding load(List<FoundLoad> loads) {
    settings.series().sources().requireReadable(target.identity().loadOrDefault());
    List<Finding> all = findings(loads);
    return all.stream().filter(one -> one.state() == State.FAULT).findFirst().orElse(all.get(0));
  }

  boolean isOfAModel() {
    return settings
        .series()
        .sources()
        .firstTokenSeconds(target.identity().loadOrDefault())
        .isPresent();
  }

  boolean isQueue() {
    return settings.series().sources().isQueue(target.identity().loadOrDefault());
  }

  private Finding noLoad(MetricsReading reading, List<FoundLoad> others) {
    String similar =
        PrometheusReader.similar(target, others).stream()
            .map(each -> platform.setting("load", each.load().text()))
            .distinct()
            .limit(MAX_SUGGESTIONS)
            .collect(Collectors.joining(" or "));
    Search search = reading.search().orElseThrow();
    return new Finding(
        State.FAULT,
        "load",
        "no request rate from %s; %s"
            .formatted(
                String.join(", ", search.series()),
                similar.isEmpty() ? search.remedy() : "Prometheus has a similar name: " + similar));
  }

  private Optional<Finding> scrapeInterval(List<FoundLoad> own) {

    return own.stream()
        .flatMap(each -> each.scrapeIntervalSeconds().stream().boxed())
        .max(Integer::compare)
        .map(seconds ->
            seconds <= SLOWEST_SCRAPE_SECONDS
                ? new Finding(State.OK, "interval", seconds + " s")
                : new Finding(
                    State.NOTE,
                    "interval",
                    "%d s, so a surge is seen minutes late: export and scrape it at least once a minute"
                        .formatted(seconds)));
  }

  private Optional<Finding> namesakes(List<FoundLoad> own) {
    Identity identity = target.identity();
    if (own.size() < 2 || !identity.matchers().isEmpty() || !identity.namespace().isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        new Finding(
            State.NOTE,
            "name",
            "%d applications have it, and their loads add up: set %s to %s"
                .formatted(
                    own.size(),
                    platform.key("load_matchers"),
                    own.stream()
                        .map(each -> LabelMatcher.text(each.matchers()))
                        .filter(text -> !text.isEmpty())
                        .limit(MAX_SUGGESTIONS)
                        .collect(Collectors.joining(" or ")))));
  }

  private Finding responseTime(MetricsWindow window) {
    return window
        .level(Series.RESPONSE_TIME)
        .map(time -> new Finding(State.OK, "response time", TextTable.four(1000 * time) + " ms"))
        .orElse(
            new Finding(
                State.NOTE,
                "response time",
                "not measured, so requests that wait are not noticed: name a load that has a histogram"));
  }

  private Optional<Finding> guessedCapacity(MetricsWindow window) {
    return Optional.of(
            new Finding(
                State.NOTE,
                "capacity",
                "a guess from the replica's size, so no served share is reported: set %s to what one replica serves, in the unit of the load"
                    .formatted(platform.key("requests_per_second_per_replica"))))
        .filter(any -> !window.present().contains(Series.RESPONSE_TIME));
  }

  private Finding pastCounts(UsageHistory newest) {
    String subject = "past counts";
    return newest.has(Usage.RUNNING)
        ? new Finding(State.OK, subject, "found, so the history can tell a capacity")
        : new Finding(
            State.NOTE,
            subject,
            "none, so the history tells no capacity: turn on the proxy's health checks"
                + switch (platform) {
                  case NOMAD -> ", or scrape Nomad and set namespace and job";
                  case SWARM -> "";
                  case KUBERNETES ->
                      ", or scrape kube-state-metrics and name the workload with --namespace and --app";
                });
  }

  private static Finding histogram(UsageHistory newest) {
    return newest.has(Usage.LATENCY_SECONDS)
        ? new Finding(
            State.OK, "histogram", "has buckets; latency_ms should be one of their bounds")
        : new Finding(
            State.NOTE, "histogram", "no buckets with requests: export them if you set latency_ms");
  }

  private Finding allocations(MetricsReading reading) {
    String subject = "Nomad's series";
    return reading
        .sizeDoubt()
        .map(why -> new Finding(State.NOTE, subject, why))
        .or(() ->
            reading
                .allocation()
                .map(size ->
                    "a replica has %s MHz and %s MiB"
                        .formatted(
                            TextTable.four(size.cpuMhz()),
                            TextTable.four(size.memoryBytes() / (1 << 20))))
                .map(text -> new Finding(State.OK, subject, text)))
        .orElse(
            new Finding(
                State.NOTE,
                subject,
                target.identity().job().isEmpty()
                    ? "not tied to this load, because no job is named. For CPU as a secondary metric and the reactive rules, set job and group"
                    : "none of this job: check namespace, group and job, which is its name and not its ID, and set publish_allocation_metrics in Nomad"));
  }
}
