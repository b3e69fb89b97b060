package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.discovery.Expiry;
import io.productify.optimizer.adapters.prometheus.discovery.Findings;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.NomadSeries;
import io.productify.optimizer.adapters.prometheus.queries.CheckQuery;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.OutcomeQueries;
import io.productify.optimizer.adapters.prometheus.queries.RhythmQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.signals.ReplicaSizes;
import io.productify.optimizer.adapters.prometheus.signals.SignalReader;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.DataQuality.Defect;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.ScalingTarget;
import io.smallrye.mutiny.Uni;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads all that a plan needs only of the present: outcomes, signals, sizes and the rhythm with at
 * most one query, and the scrape targets.
 */
final class PresentReader {

  private static final String JUMPING = "jumping";
  private static final String DOWN = "down";

  private final QueryApi client;
  private final PrometheusSettings settings;
  private final SignalReader signals;
  private final Rhythms rhythms;
  private final Findings<ScalingTarget, ReplicaSizes> sizes;
  private final OnceLog log = new OnceLog(PresentReader.class);

  record Present(PrometheusAnswer answer, ReplicaSizes sizes) {
    /** Tells whether the counters keep going back, if that was asked. */
    boolean countersJump() {
      return answer.value(JUMPING) > 0;
    }
  }

  /** The parts that a query must have, beside signals and replicas. */
  private record Wanted(boolean sizes, boolean newestOutcomes, boolean rhythm, boolean jumps) {}

  PresentReader(
      QueryApi client, PrometheusSettings settings, SignalReader signals, Rhythms rhythms) {
    this.client = client;
    this.settings = settings;
    this.signals = signals;
    this.rhythms = rhythms;
    this.sizes = new Findings<>(settings.limits().applications());
  }

  /**
   * @param jumps whether to look for counters that keep going back
   */
  Uni<Present> read(
      MetricsQuery query, Load load, Optional<FleetReader.Result> batched, boolean jumps) {
    Optional<PrometheusAnswer> outcomes = batched.flatMap(result -> result.outcomesOf(query));
    Optional<ReplicaSizes> known = pricedSizes(query);
    Wanted wanted =
        new Wanted(
            query.size() != Size.REPORTED && known.isEmpty(),
            outcomes.isEmpty(),
            batched.isEmpty() && rhythms.isDue(load.app(), query.now()),
            jumps);
    return ask(query, load, wanted)
        .map(own ->
            new Present(
                outcomes
                    .map(shared -> PrometheusAnswer.joined(own.asked(), List.of(own, shared)))
                    .orElse(own),
                known.orElseGet(() -> sizesOf(query, own))));
  }

  /**
   * Returns the quality of a load that is the check's own query. Its sum does not show that a
   * scrape target is lost, so it would look like a lower load.
   */
  Uni<DataQuality> targets(MetricsQuery query, Load load) {
    Optional<String> down =
        load.queries(client.dialect()) instanceof CheckQuery own
            ? own.downTargets()
            : Optional.empty();
    if (down.isEmpty()) {
      return Uni.createFrom().item(DataQuality.COMPLETE);
    }
    return client
        .instant(List.of("up"), Map.of(DOWN, down.get()), query.now())
        .map(answer ->
            answer.value(DOWN) > 0
                ? DataQuality.of(Defect.ESTIMATED, "a scrape target of the query is down")
                : answer.quality())
        .onFailure()
        .recoverWithItem(failure -> {
          log.warn("The scrape targets of a query cannot be read", failure);
          return DataQuality.ofInput(Optional.of("the scrape targets could not be read"));
        });
  }

  /** Returns what is known without a query. */
  Present ofBatch(MetricsQuery query, FleetReader.Result batched) {
    return new Present(
        batched.outcomesOf(query).orElse(PrometheusAnswer.NONE),
        pricedSizes(query).orElseGet(() -> sizesOf(query, PrometheusAnswer.NONE)));
  }

  /** A size that only prices a replica is read only now and then. */
  private Optional<ReplicaSizes> pricedSizes(MetricsQuery query) {
    return sizes
        .last(query.target())
        .filter(_ -> query.size() == Size.OPTIONAL && !sizes.isDue(query.target(), query.now()));
  }

  private ReplicaSizes sizesOf(MetricsQuery query, PrometheusAnswer answer) {
    ScalingTarget target = query.target();
    ReplicaSizes read = ReplicaSizes.of(answer, query.currentReplicas());
    if (read.differ()) {
      log.warn(
          "sizes " + target.group() + " " + target.task(),
          "Allocations of task %s in group '%s' differ by more than 1 %%; their median is used."
              .formatted(target.task(), target.group()));
    }
    if (query.size() == Size.OPTIONAL && answer.whole() && !answer.equals(PrometheusAnswer.NONE)) {
      sizes.put(target, read, Expiry.usual(target.app(), query.now()));
    }
    return read;
  }

  private Uni<PrometheusAnswer> ask(MetricsQuery query, Load load, Wanted wanted) {
    ScalingTarget target = query.target();
    if (query.size() == Size.REQUIRED && !new NomadSeries(target).knowsGroup()) {
      log.warn(
          "group " + target.task(),
          "Task %s: the policy names no group, so allocations of every group with a task of this name are read. Set group."
              .formatted(target.task()));
    }
    Uni<PrometheusAnswer> answer =
        signals.ask(
            client,
            query.size() == Size.REQUIRED
                ? ReplicaSizes.METRICS
                : List.of("those of " + target.name()),
            dialect -> queries(query, load, wanted, dialect),
            query.now());
    Uni<PrometheusAnswer> learned =
        wanted.rhythm()
            ? answer.call(read -> rhythms.learn(client, List.of(load), List.of(read), query.now()))
            : answer;
    return query.size() == Size.REQUIRED
        ? learned
        : signals.orNothing("the newest samples", learned);
  }

  private Map<String, String> queries(
      MetricsQuery query, Load load, Wanted wanted, Dialect dialect) {
    Map<String, String> queries = new LinkedHashMap<>();
    if (wanted.sizes()) {
      queries.putAll(ReplicaSizes.queries(query.target()));
    }
    if (query.signals()) {
      queries.putAll(signals.queries(load, dialect, query.warmUp()));
    }
    outcomes(query, load, dialect)
        .ifPresent(
            asked -> queries.putAll(wanted.newestOutcomes() ? asked.of() : asked.unshared()));
    if (wanted.jumps() && load.queries(dialect) instanceof SourceQueries source) {
      source
          .ofCounters(counter -> "count(%s)".formatted(source.rates().jumping(counter)))
          .ifPresent(text -> queries.put(JUMPING, text));
    }
    if (wanted.rhythm()) {
      queries.putAll(RhythmQueries.first(load.queries(dialect)));
    }
    return queries;
  }

  /** Returns the queries of the outcomes; empty if they are not wanted, or the load has none. */
  Optional<OutcomeQueries> outcomes(MetricsQuery query, Load load, Dialect dialect) {
    int age =
        (int) (query.now().getEpochSecond() - settings.windowAt(query.now()).endEpochSecond());
    return load.queries(dialect) instanceof SourceQueries source
        ? query
            .outcomes()
            .map(asked -> new OutcomeQueries(source, asked, age, settings.limits().offsetSeconds()))
        : Optional.empty();
  }
}
