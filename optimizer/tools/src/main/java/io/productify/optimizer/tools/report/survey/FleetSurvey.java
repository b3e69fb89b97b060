package io.productify.optimizer.tools.report.survey;

import io.productify.control.NearestName;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.LoadNames;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.tools.report.size.SizeAdvice;
import io.productify.optimizer.tools.report.survey.ServiceReport.Use;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/** START of a report. Finds the services of a fleet, and makes a task of each. */
public record FleetSurvey(FleetSource source, ReportOptions options) {

  /**
   * Returns the tasks, that of the highest load first. They may run at the same time, and none
   * fails.
   *
   * @throws MetricsUnavailableException if the loads or the workloads cannot be listed
   * @throws IllegalArgumentException if there is no service, or an option names an unknown one
   */
  public List<Supplier<ServiceReport>> services() {
    List<FoundLoad> loads = source.loads(end());
    List<Workload> workloads = source.workloads(end());
    if (loads.isEmpty() && workloads.isEmpty()) {
      throw new IllegalArgumentException(
          "Prometheus has no counter of requests and no workload at %s, the end of the report. Let it scrape your proxy or service, and send a request; optimizer doctor names the sources that it looks for"
              .formatted(end()));
    }
    FleetSurvey survey = new FleetSurvey(source, options.on(options.platformOf(workloads)));
    requireIncluded(workloads);
    List<Match> matches = matches(loads, workloads);
    Set<Workload> loaded =
        matches.stream()
            .filter(each -> !each.load().load().isCpu())
            .flatMap(each -> each.workloads().stream())
            .collect(Collectors.toSet());
    List<Workload> withoutALoad =
        workloads.stream()
            .filter(each -> each.kind().isScalable() && !loaded.contains(each))
            .toList();
    Predicate<FoundLoad> counts = source.withOwnReplicas(options.period());
    Predicate<Match> unmatched =
        match -> match.workloads().isEmpty() && !match.typed() && !counts.test(match.load());
    List<Supplier<ServiceReport>> tasks =
        matches.stream()
            .collect(
                Collectors.groupingBy(Match::replicas, LinkedHashMap::new, Collectors.toList()))
            .values()
            .stream()
            .filter(same -> same.stream().anyMatch(options.selection()::includes))
            .map(FleetSurvey::summedBySource)
            .<Supplier<ServiceReport>>map(same ->
                () ->
                    same.stream().allMatch(unmatched)
                        ? survey.unmatchedRow(same)
                        : survey.row(same, !workloads.isEmpty(), withoutALoad))
            .toList();
    if (tasks.isEmpty()) {
      throw new IllegalArgumentException(
          "--namespace and --name leave none of the %d loads, the highest of which is that of %s"
              .formatted(matches.size(), matches.get(0).name()));
    }
    return tasks;
  }

  /**
   * Returns what the history shows of one replica of a target.
   *
   * @param cpuShare the share of its CPU request at which a replica is estimated
   * @throws MetricsUnavailableException if the store cannot be read
   */
  public Calibration calibration(ScalingTarget target, double cpuShare) {
    Match match = matchOf(target);
    List<String> ids = match.workloads().stream().map(Workload::id).toList();
    String cause =
        ids.size() > 1
            ? "several workloads fit it, such as %s and %s".formatted(ids.get(0), ids.get(1))
            : "no series counts them while it had load";
    Optional<ServiceHistory> history = Optional.empty();
    if (ids.size() == 1 || (ids.isEmpty() && !target.isCpu())) {
      UsageHistory read = source.history(match.load(), match.workload(), options.period());
      history = countsReplicas(match, read) ? ServiceHistory.of(read) : Optional.empty();
    }
    return history.isPresent()
        ? new Assessment(match, history.get(), spec(match), options).calibration(cpuShare)
        : Calibration.uncounted(
            match,
            options.platformOf(match.workloads()),
            cause
                + ": name the workload with --namespace and --app, or on Nomad with --job and --group");
  }

  /**
   * Returns the advice on the size of the replicas that serve a load.
   *
   * @throws MetricsUnavailableException if the store cannot be read
   */
  public SizeAdvice size(Workload workload, Identity identity) {
    Match match = Match.of(loadOf(identity), workload, "by its policy");
    return Optional.ofNullable(assess(match, source.containers(workload, options.hours())).size())
        .orElse(SizeAdvice.only("its load and its replicas are never known at the same time"));
  }

  /** A single server or reporter may be a load balancer or a collector. */
  private static boolean countsReplicas(Match match, UsageHistory read) {
    return match.workload().isPresent()
        || new Percentile(90).evaluate(read.points(Usage.RUNNING)) > 1;
  }

  /** A workload that the target names comes before the rules of the report. */
  private Match matchOf(ScalingTarget target) {
    Identity identity = target.identity();
    List<Workload> possible =
        source.workloads(end()).stream()
            .filter(each -> each.kind().isScalable())
            .filter(each -> agree(each.namespace(), identity.namespace()))
            .filter(each -> agree(each.group(), target.group()))
            .filter(each -> each.group().isEmpty() || agree(each.name(), identity.job()))
            .toList();
    List<Workload> named =
        possible.stream()
            .filter(each -> List.of(identity.name(), identity.job()).contains(each.name()))
            .toList();
    FoundLoad load = loadOf(identity);
    return named.isEmpty() && !target.isCpu()
        ? matches(List.of(load), possible).getFirst()
        : new Match(load, named, "by its name", true, OptionalInt.empty());
  }

  private static boolean agree(String one, String other) {
    return one.isEmpty() || other.isEmpty() || one.equals(other);
  }

  /** No list has a query or a sum of loads, so nothing is known of their counters. */
  private FoundLoad loadOf(Identity identity) {
    NamedLoad load = identity.loadOrDefault();
    Optional<FoundLoad> listed =
        source.loads(end()).stream()
            .filter(each -> each.load().equals(load))
            .filter(each -> agree(each.namespace(), identity.namespace()))
            .findFirst();
    return new FoundLoad(
        load,
        identity.namespace(),
        identity.matchers(),
        Double.NaN,
        OptionalInt.empty(),
        listed.filter(FoundLoad::isQueue).isPresent(),
        listed.map(FoundLoad::pods).orElse(Set.of()),
        listed.map(FoundLoad::counter).orElse(FoundLoad.Counter.UNKNOWN));
  }

  private Workload.Spec spec(Match match) {
    return match
        .workload()
        .map(workload -> source.spec(workload, end()))
        .orElse(Workload.Spec.UNKNOWN);
  }

  private void requireIncluded(List<Workload> workloads) {
    List<String> ids =
        workloads.stream().filter(each -> each.kind().isScalable()).map(Workload::id).toList();
    for (String id : options.selection().included()) {
      if (!ids.contains(id)) {
        throw new IllegalArgumentException(
            "--include names %s, which is no workload with a count to set%s"
                .formatted(id, NearestName.hint(id, ids)));
      }
    }
  }

  /** Each workload also has its CPU as a load, which stands in if no other can be replayed. */
  private List<Match> matches(List<FoundLoad> loads, List<Workload> workloads) {
    Map<String, String> owners =
        loads.stream()
                .allMatch(load -> load.pods().isEmpty() && load.counter().proxyPods().isEmpty())
            ? Map.of()
            : source.owners(end());
    // The CPU of a proxy follows the load of its backends too.
    Set<String> proxies =
        loads.stream()
            .flatMap(load -> load.counter().proxyPods().stream())
            .map(pod -> owners.getOrDefault(pod, ""))
            .collect(Collectors.toSet());
    CpuMatcher byCpu =
        new CpuMatcher(
            source,
            workloads.stream()
                .filter(each -> each.kind().isScalable() && !proxies.contains(each.id()))
                .toList(),
            end());
    return Stream.concat(
            new WorkloadMatcher(workloads, options.selection().matches(), owners)
                .match(loads).stream().map(byCpu::completed),
            workloads.stream().map(each -> Match.of(each.cpu(), each, "by its pods")))
        .toList();
  }

  private Instant end() {
    return Instant.ofEpochSecond(options.period().endEpochSecond());
  }

  /** The loads that one source has for a workload are different requests. */
  private static List<Match> summedBySource(List<Match> same) {
    List<FoundLoad> loads = same.stream().map(Match::load).toList();
    Map<Object, Match> sums = new LinkedHashMap<>();
    for (Match match : same) {
      FoundLoad load = match.load();
      if (!LoadNames.isBehindARouter(load, loads)) {
        String origin = match.workload().isPresent() ? load.load().source() : load.id();
        sums.merge(List.of(origin, load.matchers()), match, Match::plus);
      }
    }
    return List.copyOf(sums.values());
  }

  private ServiceReport row(
      List<Match> matches, boolean orchestrated, List<Workload> withoutALoad) {
    Optional<Workload> fixed = matches.get(0).workload().filter(each -> !each.kind().isScalable());
    if (fixed.isPresent()) {
      ServiceReport row =
          ServiceReport.of(matches.get(0), Verdict.NOT_TO_SCALE, Unscalable.ofKind(fixed.get()));
      return row.among(SameReplicas.otherLoads(matches, row.load()), null, List.of())
          .sized(sizeWithoutACount(fixed.get()));
    }
    SameReplicas same = SameReplicas.of(matches, source, options.period());
    ServiceReport report = ofOne(same.ranked(), orchestrated);
    return same.completed(report, options, withoutALoad);
  }

  /** Needs no query. */
  private ServiceReport unmatchedRow(List<Match> matches) {
    SameReplicas same = SameReplicas.byNewestRates(matches);
    return same.completed(unmatched(same.ranked().getFirst()), options, List.of());
  }

  private static ServiceReport unmatched(Match match) {
    return ServiceReport.of(
        match,
        Verdict.NOT_MATCHED,
        "no workload has its name, and its own series tell no count: add %s, with deployment/NAMESPACE/NAME, statefulset/NAMESPACE/NAME, nomad/NAMESPACE/JOB/GROUP, swarm/NAME or a constant count"
            .formatted(match.option("WORKLOAD")));
  }

  private SizeAdvice sizeWithoutACount(Workload workload) {
    try {
      Containers containers = source.containers(workload, options.hours());
      SizeHistory sizes = new SizeHistory(containers, Optional.empty(), LoadUnit.CORES);
      return new Sizing(workload, Workload.Spec.UNKNOWN, sizes, options).advice(Optional.empty());
    } catch (MetricsUnavailableException e) {
      return unreadable(e);
    }
  }

  private static SizeAdvice unreadable(MetricsUnavailableException failure) {
    return SizeAdvice.only("its containers could not be read: " + failure.getMessage());
  }

  /**
   * Several sources may count the requests of the same replicas. The first that can be replayed
   * stands for all.
   *
   * @param orchestrated whether the store has workloads. Replicas without one may then be those of
   *     another row
   */
  private ServiceReport ofOne(List<Match> same, boolean orchestrated) {
    List<ServiceReport> tried = new ArrayList<>();
    for (Match match : same) {
      // CPU must not hide that the requests could not be read.
      if (match.load().load().isCpu()
          && tried.stream().anyMatch(one -> one.verdict() == Verdict.FAILED)) {
        break;
      }
      ServiceReport report = orCause(match);
      if (report.planned() != null) {
        return orchestrated && !match.typed() && match.workload().isEmpty()
            ? unconfirmed(match, report)
            : report;
      }
      if (report.verdict() == Verdict.NOT_TO_SCALE) {
        return tried.stream().findFirst().orElse(report);
      }
      // Neither the requests nor the CPU of model servers tell what their GPUs can do.
      if (match.load().isOfAModel()) {
        return report;
      }
      tried.add(report);
    }
    return Collections.min(tried, Comparator.comparing(ServiceReport::verdict));
  }

  private static ServiceReport unconfirmed(Match match, ServiceReport report) {
    String cause =
        "no workload has its name, so its replicas may be those of another row, and it is left out of the sums: add %s, or confirm them with %s"
            .formatted(match.option("WORKLOAD"), match.option(Match.OWN_SERIES));
    return ServiceReport.of(match, Verdict.UNCONFIRMED, cause)
        .with(report.use(), report.past(), report.planned(), report.notes());
  }

  private ServiceReport orCause(Match match) {
    try {
      return match.workloads().size() > 1
          ? ServiceReport.of(match, Verdict.NOT_MATCHED, match.ambiguity())
          : assess(match);
    } catch (MetricsUnavailableException e) {
      return ServiceReport.of(
          match,
          Verdict.FAILED,
          e.getMessage()
              + "; see the log of Prometheus, and repeat this service with --name and another --out");
    } catch (RuntimeException e) {
      return ServiceReport.of(
          match,
          Verdict.FAILED,
          "its history could not be replayed, which is a bug of the optimizer: " + e);
    }
  }

  /** The counts need no containers, so a failure to read those leaves the row as it is. */
  private ServiceReport assess(Match match) {
    Containers none = Containers.none(options.hours());
    Containers read;
    try {
      read = match.workload().map(known -> source.containers(known, options.hours())).orElse(none);
    } catch (MetricsUnavailableException e) {
      return assess(match, none).sized(unreadable(e));
    }
    return assess(match, read);
  }

  private ServiceReport assess(Match match, Containers containers) {
    UsageHistory read = source.history(match.load(), match.workload(), options.period());
    if (match.count().isPresent()) {
      read = read.with(Usage.RUNNING, step -> match.count().getAsInt());
    } else if (!countsReplicas(match, read)) {
      return unmatched(match);
    }
    Workload.Spec spec = spec(match);

    Optional<String> unscalable =
        Unscalable.of(match, spec, new ServiceHistory(read))
            .filter(any -> !options.selection().scales(match));
    Optional<ServiceHistory> history = ServiceHistory.of(read);
    if (history.isPresent()) {
      return new Assessment(match, history.get(), spec, options).report(unscalable, containers);
    }
    String missing =
        match.load().load().isCpu()
            ? "Prometheus has neither its requests nor its CPU: let it scrape its proxy, or cAdvisor"
            : "its load and its replicas are never known at the same time: try again later";
    Verdict verdict = unscalable.isPresent() ? Verdict.NOT_TO_SCALE : Verdict.NOT_REPLAYED;
    return ServiceReport.of(match, verdict, unscalable.orElse(missing))
        .with(Use.of(read, spec), null, null, ServiceReport.Notes.NONE)
        .sized(
            match
                .workload()
                .map(workload ->
                    new Sizing(
                            workload,
                            spec,
                            new SizeHistory(containers, Optional.empty(), LoadUnit.CORES),
                            options)
                        .advice(Optional.empty()))
                .orElse(null));
  }
}
