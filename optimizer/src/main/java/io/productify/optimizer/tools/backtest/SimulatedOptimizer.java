package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.demand.DemandModel;
import io.productify.optimizer.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.engine.policy.PolicyCatalog;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.HistoryMemory.HistorySettings;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.headroom.HeadroomEstimator;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.LastKnown;
import io.productify.optimizer.metrics.NodeSource;
import io.productify.optimizer.metrics.ReadingRules;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.planning.Committer;
import io.productify.optimizer.planning.Decision;
import io.productify.optimizer.planning.Decision.DecisionStamp;
import io.productify.optimizer.planning.Decision.Mode;
import io.productify.optimizer.planning.MetricsCollector;
import io.productify.optimizer.planning.PlanRequest;
import io.productify.optimizer.planning.PlanningContext.PlanningSettings;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.planning.PlanningPipeline;
import io.productify.optimizer.planning.ReactiveMemory;
import io.productify.optimizer.planning.SignalCollector;
import io.productify.optimizer.planning.Sizer;
import io.productify.optimizer.planning.TrackingForecaster;
import io.productify.optimizer.safety.SafetyShell;
import java.time.Instant;
import java.util.Map;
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

  private static final NodeSource NO_NODES =
      now -> CompletableFuture.failedStage(new IllegalStateException("a backtest has no nodes"));

  private final SimulatedPrometheus source;
  private final PlanningDispatcher dispatcher;
  private Instant now = Instant.EPOCH;
  private long decisions;

  /**
   * @param forecasting forecasts; may be shared, because they do not depend on replicas
   * @param nanoTime measures how long planning takes
   */
  SimulatedOptimizer(
      PlayedTrace played,
      Replay.Setup setup,
      TrackingForecaster forecasting,
      LongSupplier nanoTime) {
    this.source = new SimulatedPrometheus(played, setup.cpuPercentAtCapacity());
    ReactiveMemory memory = new ReactiveMemory(1);
    MetricsCollector observation =
        observation(
            new MetricsCollector.Sources(
                source,
                new HistoryMemory(source, HistorySettings.defaults(), 1),
                app -> LocalCalendar.UTC,
                senses(memory)),
            Math.max(STALENESS_SECONDS, played.stepSeconds()));
    this.dispatcher =
        new PlanningDispatcher(
            new PlanningPipeline(
                new PlanningSettings(setup.engines(), setup.parameters(), played.stepSeconds()),
                observation,
                forecasting,
                new Sizer(demandInReplicas(played), oneUnitEach(), new HeadroomEstimator(1)),
                new SafetyShell(setup.engines().named("exact")),
                new Committer(Mode.SERVE, memory),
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

  /** Ignores warnings about policies: they were reported when the options were read. */
  private SignalCollector senses(ReactiveMemory memory) {
    return new SignalCollector(
        new SignalCollector.Sources(source, NO_NODES),
        () -> PolicyCatalog.EMPTY,
        memory,
        text -> {});
  }

  private static MetricsCollector observation(
      MetricsCollector.Sources sources, int stalenessSeconds) {
    return new MetricsCollector(
        sources,
        new ReadingRules(RATE, stalenessSeconds),
        new LastKnown(new Allocation(1, 0), 1),
        new MetricsCollector.Defaults(RATE, 1));
  }

  private DecisionStamp stamp() {
    decisions++;
    return new DecisionStamp("decision-" + decisions, now);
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
