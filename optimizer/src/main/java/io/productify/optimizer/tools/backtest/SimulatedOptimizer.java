package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.capacity.ReplicaKnowledge;
import io.productify.optimizer.demand.DemandModel;
import io.productify.optimizer.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.engine.policy.PolicyCatalog;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.limits.LimitsResolver;
import io.productify.optimizer.limits.PolicyResolver;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.metrics.ReadingRules;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.planning.Committer;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.Decision.Mode;
import io.productify.optimizer.planning.DecisionListener;
import io.productify.optimizer.planning.MetricsCollector;
import io.productify.optimizer.planning.PlanGuard;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.planning.PlanningPipeline;
import io.productify.optimizer.planning.SignalCollector;
import io.productify.optimizer.planning.Sizer;
import io.productify.optimizer.planning.TrackingForecaster;
import io.productify.optimizer.request.DecisionStamp;
import io.productify.optimizer.request.PlanRequest;
import io.productify.optimizer.request.PlanningSettings;
import io.productify.optimizer.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;

/**
 * The optimizer, simulated for one application. It runs the classes that serve requests, but reads
 * a recorded load, and its clock is set by the replay.
 */
final class SimulatedOptimizer {

  private static final String RATE = "load";
  private static final int STALENESS_SECONDS = 300;
  private static final long NO_LIMIT_MILLIS = 86_400_000;

  /** The application of every request. */
  static final ScalingTarget TARGET = ScalingTarget.of("", "backtest", "");

  private final SimulatedPrometheus source;
  private final PlanningDispatcher dispatcher;
  private Instant now = Instant.EPOCH;
  private long decisions;

  /**
   * @param forecasting forecasts; may be shared, because they do not depend on replicas
   * @param nanoTime measures how long planning takes
   */
  SimulatedOptimizer(Replay replay, TrackingForecaster forecasting, LongSupplier nanoTime) {
    PlayedTrace played = replay.played();
    Replay.Setup setup = replay.setup();
    this.source = new SimulatedPrometheus(played, setup.cpuPercentAtCapacity(), replay.service());
    source.limitWindow(setup.model().windowPoints());
    ApplicationRegistry states = new ApplicationRegistry(1, StateStore.NONE);
    setup
        .service()
        .guess()
        .ifPresent(
            share ->
                states.restore(
                    new StateRecord.LearnedReplica(
                        TARGET,
                        ReplicaKnowledge.guessing(share * played.requestsPerSecondPerReplica())
                            .text())));
    // Mistakes in a policy were reported when the options were read.
    PolicyResolver policies = new PolicyResolver(() -> PolicyCatalog.EMPTY, warning -> {});
    MetricsCollector collector =
        new MetricsCollector(
            new MetricsCollector.Sources(
                source,
                new HistoryMemory(source, HistorySettings.defaults(), 1),
                app -> LocalCalendar.UTC,
                new SignalCollector(
                    source,
                    (policy, at) -> CompletableFuture.completedStage(Optional.empty()),
                    policies),
                setup.service().isCounted()
                    ? (target, latency, limit, at) ->
                        Objectives.Source.NONE.read(target, Optional.empty(), limit, at)
                    : Objectives.Source.NONE),
            new ReadingRules(RATE, Math.max(STALENESS_SECONDS, played.stepSeconds())),
            new MetricsCollector.Defaults(
                1, DemandModel.DEFAULT.weightOf(Series.REQUEST_RATE), new Allocation(1, 0)));
    this.dispatcher =
        new PlanningDispatcher(
            new PlanningPipeline(
                new PlanningSettings(setup.engines(), setup.parameters(), played.stepSeconds()),
                collector,
                new LimitsResolver(app -> LocalCalendar.UTC, policies),
                forecasting,
                new Sizer(demandInReplicas(played), oneUnitEach()),
                new PlanGuard(new SafetyShell(setup.engines().named("exact"))),
                new Committer(Mode.SERVE, new DecisionListener() {}, states),
                Runnable::run),
            new PlanningDispatcher.Bounds(1, NO_LIMIT_MILLIS),
            new PlanningDispatcher.Clocks(this::stamp, nanoTime),
            Runnable::run);
  }

  private static DemandModel demandInReplicas(PlayedTrace played) {
    double perRequest = 1 / played.requestsPerSecondPerReplica();
    return new DemandModel(Map.of(Series.REQUEST_RATE, perRequest, Series.QUEUE_WAITING, 1.0));
  }

  private static CostModel oneUnitEach() {
    CostModel.Coefficients one = new CostModel.Coefficients(1, 0);
    return new CostModel(one, one);
  }

  private DecisionStamp stamp() {
    decisions++;
    return new DecisionStamp("decision-" + decisions, now);
  }

  /** Tells it the replicas that served in a part of a step. */
  void served(int step, int replicas) {
    source.served(step, replicas);
  }

  /**
   * Answers a request at a simulated time.
   *
   * @param snapshot the time and the state of the application
   * @throws java.util.concurrent.CompletionException if there is no load to plan from; the cause
   *     has the reason
   */
  Decision answer(PlanRequest request, Snapshot snapshot) {
    now = Instant.ofEpochSecond(snapshot.epochSecond());
    source.see(snapshot);
    return dispatcher.answer(request).toCompletableFuture().join();
  }
}
