package io.productify.optimizer.adapters.recording;

import static java.util.concurrent.CompletableFuture.completedStage;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.Histories;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.Persistence;
import io.productify.optimizer.learn.objectives.LearnedLatency;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.FloorPlanner;
import io.productify.optimizer.pipeline.MetricsCollector;
import io.productify.optimizer.pipeline.PlanGuard;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.pipeline.TrackingForecaster;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.limits.PolicyResolver;
import io.productify.optimizer.plan.request.PlanningSettings;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.state.ApplicationRegistry;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Answers the reads of a replay from a frame. A value that the frame lacks could not be read. */
record RecordedPorts(Frame.Settings settings, Frame.Readings readings)
    implements MetricsSource, Histories, SignalSource, Objectives.Source, Forecaster {

  /** Returns the stages of the service on these ports. They run on the caller's thread. */
  PlanningPipeline stages(List<Engine> engines, ApplicationRegistry states) {
    EngineRegistry registry =
        new EngineRegistry(engines, EngineRegistry.Roles.only(settings.engine()));
    Function<String, LocalCalendar> calendars = any -> settings.calendar();
    PolicyResolver policies = new PolicyResolver(settings::policies, warning -> {});
    SignalCollector signals =
        new SignalCollector(this, (policy, now) -> completedStage(readings.nodes()), policies);
    return new PlanningPipeline(
        new PlanningSettings(registry, settings.configured(), settings.stepSeconds()),
        new MetricsCollector(
            new MetricsCollector.Sources(this, this, calendars, signals, this),
            settings.rules(),
            settings.defaults()),
        new LimitsResolver(calendars, policies),
        new TrackingForecaster(this, 1, settings.surgeGuard()),
        settings.sizer(),
        new PlanGuard(new SafetyShell(registry.named("exact"))),
        new FloorPlanner(calendars, 1),
        new Committer(settings.mode(), new DecisionListener() {}, states),
        Runnable::run);
  }

  private static <T> CompletionStage<T> required(Optional<T> reading, String name) {
    return reading
        .map(CompletableFuture::completedStage)
        .orElseGet(() ->
            CompletableFuture.failedStage(
                new MetricsUnavailableException("it is not in the recording", List.of(name))));
  }

  @Override
  public CompletionStage<MetricsSource.MetricsReading> read(MetricsSource.MetricsQuery query) {
    return required(readings.load(), "the load");
  }

  @Override
  public CompletionStage<SignalReading> read(ScalingTarget target, Instant now) {
    return completedStage(readings.signals().orElse(SignalReading.NONE));
  }

  @Override
  public CompletionStage<Objectives> read(
      ScalingTarget target,
      Optional<LatencyObjective> latency,
      Optional<LearnedLatency> known,
      Instant now) {
    return required(readings.objectives(), "the objectives");
  }

  @Override
  public boolean countsErrors(ScalingTarget target) {
    return settings.source().countsErrors();
  }

  @Override
  public boolean seesOverload(ScalingTarget target) {
    return settings.source().seesOverload();
  }

  @Override
  public OptionalDouble firstTokenSeconds(ScalingTarget target) {
    return settings.source().firstTokenSeconds();
  }

  @Override
  public boolean isQueue(ScalingTarget target) {
    return settings.source().queue();
  }

  @Override
  public CompletionStage<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    return required(readings.queue(), "the backlog");
  }

  @Override
  public CompletionStage<Optional<MetricsWindow>> readWitness(
      ScalingTarget cpu, int running, Instant now) {
    return completedStage(readings.witness());
  }

  @Override
  public CompletionStage<List<ResourceUse>> readResources(MetricsSource.ResourceQuery query) {
    return completedStage(readings.resources());
  }

  @Override
  public CompletionStage<LoadHistory> history(ScalingTarget target, Instant now) {
    return completedStage(target.isCpu() ? readings.past().cpu() : readings.past().requests());
  }

  @Override
  public Optional<String> doubt(ScalingTarget target) {
    return readings.past().doubt();
  }

  @Override
  public CompletionStage<Optional<PastCapacity>> earlier(
      ScalingTarget target, double serviceLevel, Optional<LatencyObjective> latency, Instant now) {
    return completedStage(readings.past().capacity());
  }

  /** Another version may look further ahead; the last recorded step then stays. */
  @Override
  public Forecast forecast(ForecastTask task) {
    Forecast recorded = readings.forecast().orElseGet(() -> new Persistence().forecast(task));
    int[] steps =
        IntStream.range(0, task.wanted().horizonSteps())
            .map(step -> Math.min(step, recorded.horizonSteps() - 1))
            .toArray();
    Forecast.Model model = recorded.model();
    return new Forecast(
        Arrays.stream(steps).mapToDouble(step -> recorded.mean()[step]).toArray(),
        Arrays.stream(steps).mapToDouble(step -> recorded.upper()[step]).toArray(),
        Arrays.stream(steps).mapToObj(step -> recorded.scenarios()[step]).toArray(double[][]::new),
        new Forecast.Model(model.name(), model.reason(), model.cycle()));
  }
}
