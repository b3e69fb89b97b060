package io.productify.optimizer.metrics.prometheus;

import io.productify.optimizer.metrics.Identity;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.metrics.UsageHistory;
import io.productify.optimizer.metrics.UsageHistory.Usage;
import io.productify.optimizer.metrics.fleet.FleetSource;
import io.productify.optimizer.metrics.fleet.Workload;
import io.productify.optimizer.metrics.load.FoundLoad;
import io.productify.optimizer.metrics.load.LabelMatcher;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads a fleet from Prometheus. Each call sends one query after the other, at a limited rate, and
 * a query over time is about one service. A partial answer is a failure.
 */
public final class PrometheusFleet implements FleetSource, AutoCloseable {

  /** Half a week in steps of five minutes. */
  private static final int POINTS_PER_QUERY = 1008;

  /** The scrape interval that Prometheus has by default. */
  private static final int SCRAPE_SECONDS = 60;

  private final SeriesSettings series;
  private final QueryApi client;

  /** Opens no connection yet. */
  public PrometheusFleet(
      QueryApi.Connector connector, PrometheusSettings settings, double queriesPerSecond) {
    this.series = settings.series();
    this.client = new ThrottledClient(connector, settings.endpoint(), queriesPerSecond);
  }

  @Override
  public List<FoundLoad> loads(Instant at) {
    return awaited(Uni.createFrom().completionStage(new PrometheusLoads(client, series).find(at)));
  }

  /** Of the configured matchers only that on the cluster holds for an orchestrator's series too. */
  @Override
  public List<Workload> workloads(Instant at) {
    List<LabelMatcher> ofCluster =
        series.matchers().stream()
            .map(PromQl::configured)
            .filter(matcher -> matcher.label().equals(WorkloadQueries.CLUSTER))
            .toList();
    return Arrays.stream(Workload.Kind.values())
        .flatMap(
            kind ->
                whole(
                        client.instant(
                            List.of(WorkloadQueries.readyMetric(kind)),
                            WorkloadQueries.list(kind, ofCluster),
                            at))
                    .series()
                    .stream()
                    .map(one -> WorkloadQueries.workloadOf(kind, one)))
        .distinct()
        .sorted(Comparator.comparing(Workload::id).thenComparing(Workload::cluster))
        .toList();
  }

  @Override
  public Workload.Spec spec(Workload workload, Instant at) {
    return WorkloadQueries.specOf(
        whole(
            client.instant(
                List.of("the size of a replica"), new WorkloadQueries(workload).spec(), at)));
  }

  @Override
  public UsageHistory history(FoundLoad found, Optional<Workload> workload, TimeGrid grid) {
    // The namespace keeps out a namesake that has gone before the end.
    Identity identity =
        new Identity(
            found.load().name(),
            found.namespace(),
            "",
            Optional.of(found.load()),
            found.matchers());
    ScalingTarget target = ScalingTarget.of("", identity, "").withRefusalsApart();
    RateSpans spans = new RateSpans(found.scrapeIntervalSeconds().orElse(SCRAPE_SECONDS), 1);
    List<UsageHistory> parts = new ArrayList<>();
    for (int from = 0; from < grid.length(); from += POINTS_PER_QUERY) {
      TimeGrid part = grid.part(from, Math.min(grid.length(), from + POINTS_PER_QUERY));
      Load load =
          new Load(target, awaited(ConventionFinder.within(client, series, target, part)), spans);
      parts.add(read(load, workload.map(WorkloadQueries::new), part));
    }
    return UsageHistory.joined(grid, parts);
  }

  private UsageHistory read(Load load, Optional<WorkloadQueries> workload, TimeGrid grid) {
    Map<Usage, double[]> columns = new EnumMap<>(Usage.class);
    columns.put(
        Usage.REQUEST_RATE,
        awaited(client.inDialect(dialect -> HistoryReader.read(client, load, grid, dialect))));
    Map<Usage, String> asked =
        queries(
            load.queries(client.dialect()),
            workload,
            Math.max(grid.stepSeconds(), load.spans().seconds()));
    if (!asked.isEmpty()) {
      Map<String, String> named = new LinkedHashMap<>();
      asked.forEach((usage, query) -> named.put(usage.label(), query));
      PrometheusAnswer answer =
          whole(client.range(List.of("outcomes and replicas"), PromQl.together(named), grid));
      asked
          .keySet()
          .forEach(
              usage -> columns.put(usage, SampleSeries.sum(answer.series(usage.label()), grid)));
    }
    return new UsageHistory(grid, columns);
  }

  private static Map<Usage, String> queries(
      LoadQueries load, Optional<WorkloadQueries> workload, int span) {
    Map<Usage, String> queries = SignalQueries.badShares(load, span);
    load.responseTime(span).ifPresent(query -> queries.put(Usage.RESPONSE_SECONDS, query));
    workload
        .map(known -> known.ready(span))
        .or(() -> ownReplicas(load).map(count -> ReplicaCounts.meanOf(count, span)))
        .ifPresent(query -> queries.put(Usage.RUNNING, query));
    workload
        .flatMap(known -> known.desired(span))
        .ifPresent(query -> queries.put(Usage.ASKED, query));
    return queries;
  }

  private static Optional<String> ownReplicas(LoadQueries load) {
    return load.isCountedByProxy()
        ? load.ready("max")
        : load.ofCounters(
            counter ->
                "count(count %s (%s))"
                    .formatted(
                        PromQl.by(PromQl.REPORTER_LABELS),
                        PromQl.classicOrNative(counter, load.dialect(), PromQl::selector)));
  }

  private static PrometheusAnswer whole(Uni<PrometheusAnswer> query) {
    return awaited(query.invoke(PrometheusAnswer::requireWhole));
  }

  /** Each query has its own time limit. */
  private static <T> T awaited(Uni<T> answer) {
    return answer.await().indefinitely();
  }

  @Override
  public void close() {
    client.close();
  }
}
