package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.Histories;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.learn.objectives.LearnedLatency;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.MetricsCollector;
import io.productify.optimizer.pipeline.PlanningPipeline;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.pipeline.TrackingForecaster;
import io.productify.optimizer.plan.engine.PlanProblem.NodeTarget;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** Passes the reads of one request on to the real ports, and keeps their answers. */
final class TappedPorts
    implements MetricsSource, Histories, SignalSource, Objectives.Source, Forecaster {
  private final PlanningPipeline stages;
  private final MetricsCollector.Sources real;
  private final Map<Class<?>, Object> answers = new ConcurrentHashMap<>();
  private final Map<Boolean, LoadHistory> historiesByCpu = new ConcurrentHashMap<>();
  private volatile List<ResourceUse> resources = List.of();

  TappedPorts(PlanningPipeline stages) {
    this.stages = stages;
    this.real = stages.collector().sources();
  }

  /** Returns the same stages, reading through these ports. */
  PlanningPipeline stages() {
    return new PlanningPipeline(
        stages.settings(),
        new MetricsCollector(
            new MetricsCollector.Sources(
                this,
                this,
                real.calendars(),
                new SignalCollector(
                    this, tapped(real.signals().nodes()), real.signals().policies()),
                this),
            stages.collector().rules(),
            stages.collector().defaults()),
        stages.resolver(),
        new TrackingForecaster(
            this, stages.forecaster().refitThreshold(), stages.forecaster().surgeGuard()),
        stages.sizer(),
        stages.guard(),
        stages.floors(),
        stages.committer(),
        stages.compute());
  }

  Frame.Readings readings(Decision decision) {
    return new Frame.Readings(
        answer(MetricsSource.MetricsReading.class),
        answer(QueueReading.class),
        answer(MetricsWindow.class),
        resources,
        new Frame.Past(
            historiesByCpu.getOrDefault(false, LoadHistory.NONE),
            historiesByCpu.getOrDefault(true, LoadHistory.NONE),
            answer(String.class),
            answer(PastCapacity.class)),
        answer(Objectives.class),
        answer(SignalReading.class),
        answer(NodeTarget.class),
        answer(Forecast.class)
            .map(whole -> decision.slo().isPresent() ? withMediansOnly(whole) : whole));
  }

  /** A plan for a service level uses no other scenario, and these would be most of a frame. */
  private static Forecast withMediansOnly(Forecast forecast) {
    return new Forecast(
        forecast.mean(),
        forecast.upper(),
        Arrays.stream(forecast.scenarios())
            .map(all -> Arrays.copyOfRange(all, (all.length - 1) / 2, all.length / 2 + 1))
            .toArray(double[][]::new),
        forecast.model());
  }

  private <T> Optional<T> answer(Class<T> type) {
    return Optional.ofNullable(answers.get(type)).map(type::cast);
  }

  private <T> T keep(T answer) {
    answers.put(answer.getClass(), answer);
    return answer;
  }

  private <T> Optional<T> keepAny(Optional<T> answer) {
    return answer.map(this::keep);
  }

  private SignalCollector.NodeTargets tapped(SignalCollector.NodeTargets nodes) {
    return new SignalCollector.NodeTargets() {
      @Override
      public CompletionStage<Optional<NodeTarget>> target(
          Map<PolicyField, Object> policy, Instant now) {
        return nodes.target(policy, now).thenApply(TappedPorts.this::keepAny);
      }

      @Override
      public SignalCollector.NodeTargets among(List<ClusterNode> reported) {
        return tapped(nodes.among(reported));
      }
    };
  }

  @Override
  public CompletionStage<MetricsSource.MetricsReading> read(MetricsSource.MetricsQuery query) {
    return real.windows().read(query).thenApply(this::keep);
  }

  @Override
  public CompletionStage<SignalReading> read(ScalingTarget target, Instant now) {
    return real.signals().source().read(target, now).thenApply(this::keep);
  }

  @Override
  public CompletionStage<Objectives> read(
      ScalingTarget target,
      Optional<LatencyObjective> latency,
      Optional<LearnedLatency> known,
      Instant now) {
    return real.objectives().read(target, latency, known, now).thenApply(this::keep);
  }

  @Override
  public CompletionStage<SignalReading> readWarm(
      ScalingTarget target, Duration warmUp, Instant now) {
    return real.signals().source().readWarm(target, warmUp, now).thenApply(this::keep);
  }

  @Override
  public boolean countsErrors(ScalingTarget target) {
    return real.windows().countsErrors(target);
  }

  @Override
  public boolean seesOverload(ScalingTarget target) {
    return real.windows().seesOverload(target);
  }

  @Override
  public OptionalDouble firstTokenSeconds(ScalingTarget target) {
    return real.windows().firstTokenSeconds(target);
  }

  @Override
  public boolean isQueue(ScalingTarget target) {
    return real.windows().isQueue(target);
  }

  @Override
  public CompletionStage<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    return real.windows().readQueue(target, seconds, now).thenApply(this::keep);
  }

  @Override
  public CompletionStage<Optional<MetricsWindow>> readWitness(
      ScalingTarget cpu, int running, Instant now) {
    return real.windows().readWitness(cpu, running, now).thenApply(this::keepAny);
  }

  @Override
  public CompletionStage<List<ResourceUse>> readResources(MetricsSource.ResourceQuery query) {
    return real.windows()
        .readResources(query)
        .thenApply(read -> {
          resources = read;
          return read;
        });
  }

  @Override
  public CompletionStage<LoadHistory> history(ScalingTarget target, Instant now) {
    return real.histories()
        .history(target, now)
        .thenApply(history -> historiesByCpu.computeIfAbsent(target.isCpu(), any -> history));
  }

  @Override
  public Optional<String> doubt(ScalingTarget target) {
    return keepAny(real.histories().doubt(target));
  }

  /** The plan of a queue does not wait for this answer, so a late one is no input. */
  @Override
  public CompletionStage<Optional<PastCapacity>> earlier(
      ScalingTarget target, double serviceLevel, Optional<LatencyObjective> latency, Instant now) {
    CompletionStage<Optional<PastCapacity>> read =
        real.objectives().earlier(target, serviceLevel, latency, now);
    return answers.containsKey(QueueReading.class)
        ? CompletableFuture.completedStage(
            keepAny(read.toCompletableFuture().getNow(Optional.empty())))
        : read.thenApply(this::keepAny);
  }

  @Override
  public Forecast forecast(ForecastTask task) {
    return keep(stages.forecaster().forecaster().forecast(task));
  }

  @Override
  public void expire(ScalingTarget target) {
    stages.forecaster().forecaster().expire(target);
  }
}
