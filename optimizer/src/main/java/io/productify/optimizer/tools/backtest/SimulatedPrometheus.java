package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.HistorySource;
import io.productify.optimizer.metrics.MetricsSource;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Outcomes;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.SignalReading;
import io.productify.optimizer.metrics.SignalSource;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.metrics.simulated.ReplicaModel;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.ToDoubleFunction;

/**
 * The recorded load and the signals of simulated replicas, as Prometheus would have returned them
 * at a simulated time: the load of a step is dated at its end, and later steps are unknown.
 *
 * <p>Every request takes one second of work and every replica has 1 MHz. {@link SimulatedOptimizer}
 * sets the weights so that one unit of demand is the capacity of one replica. All replicas are
 * equally busy, none was rejected or has failed, and memory is never short. Processor use may
 * exceed 100 %. Replicas that are not ideal have their own response times, and count errors.
 */
final class SimulatedPrometheus implements MetricsSource, HistorySource, SignalSource {

  /** As in the service, only the newest points have a response time of their own. */
  private static final int TIMED_POINTS = 80;

  /** Memory use that triggers no default threshold. */
  private static final double QUIET_MEMORY_PERCENT = 25;

  private static final Optional<Allocation> ONE_UNIT = Optional.of(new Allocation(1, 0));

  private final PlayedTrace played;
  private final double cpuPercentAtCapacity;
  private final double[] sumBefore;
  private final int[] countBefore;
  private final PlayedService service;

  /** The answers of the steps that were played; empty for ideal replicas. */
  private final TreeMap<Integer, ReplicaModel.Answers> answers = new TreeMap<>();

  private int windowPoints = Replay.Model.DEFAULT.windowPoints();
  private Optional<Snapshot> seen = Optional.empty();

  /**
   * @param cpuPercentAtCapacity processor use of a replica that serves its capacity, above 0
   */
  SimulatedPrometheus(PlayedTrace played, double cpuPercentAtCapacity) {
    this(played, cpuPercentAtCapacity, new PlayedService(Service.IDEAL, played));
  }

  SimulatedPrometheus(PlayedTrace played, double cpuPercentAtCapacity, PlayedService service) {
    this.service = service;
    this.played = played;
    this.cpuPercentAtCapacity = cpuPercentAtCapacity;
    this.sumBefore = new double[played.end() + 1];
    this.countBefore = new int[played.end() + 1];
    for (int step = 0; step < played.end(); step++) {
      double rate = played.rate(step);
      boolean known = !Double.isNaN(rate);
      sumBefore[step + 1] = sumBefore[step] + (known ? rate : 0);
      countBefore[step + 1] = countBefore[step] + (known ? 1 : 0);
    }
  }

  /** Sets the number of points in a reading. */
  void limitWindow(int points) {
    windowPoints = points;
  }

  /** Sets the state that the next readings describe. */
  void see(Snapshot snapshot) {
    seen = Optional.of(snapshot);
  }

  /** Counts the answers of a step; the fewest replicas of its parts decide. */
  void served(int step, int replicas) {
    if (service.service().isCounted() && !Double.isNaN(played.rate(step))) {
      answers.merge(
          step,
          service.counted(step, replicas),
          (one, other) -> one.badShare() >= other.badShare() ? one : other);
      answers.headMap(step - windowPoints).clear();
    }
  }

  @Override
  public boolean countsErrors(ScalingTarget target) {
    return service.service().isCounted();
  }

  private Optional<Outcomes> outcomes(Outcomes.Query asked, int newest) {
    int steps = Math.max(1, asked.seconds() / played.stepSeconds());
    Map<Integer, ReplicaModel.Answers> span = answers.subMap(newest + 1 - steps, newest + 1);
    double requests = span.keySet().stream().mapToDouble(played::rate).sum();
    ToDoubleFunction<ToDoubleFunction<ReplicaModel.Answers>> mean =
        figure ->
            span.entrySet().stream()
                    .mapToDouble(
                        step -> played.rate(step.getKey()) * figure.applyAsDouble(step.getValue()))
                    .sum()
                / Math.max(Double.MIN_NORMAL, requests);
    return span.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Outcomes(
                steps * played.stepSeconds(),
                requests / span.size(),
                mean.applyAsDouble(ReplicaModel.Answers::failedShare),
                OptionalDouble.of(mean.applyAsDouble(ReplicaModel.Answers::slowShare)),
                OptionalDouble.of(mean.applyAsDouble(ReplicaModel.Answers::responseSeconds)),
                new Outcomes.Replicas(
                    OptionalInt.empty(),
                    OptionalInt.empty(),
                    OptionalDouble.of(service.isJustReleased(newest) ? 1 : 0))));
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    int newest = lastEndedBy(query.now().getEpochSecond());
    int oldest = Math.max(0, newest + 1 - windowPoints);
    double[] rates = new double[newest + 1 - oldest];
    double[] seconds = new double[rates.length];
    Arrays.fill(seconds, service.service().isCounted() ? Double.NaN : 1);
    for (int i = 0; i < rates.length; i++) {
      rates[i] = played.rate(oldest + i);
    }
    answers
        .subMap(Math.max(oldest, newest - TIMED_POINTS), newest + 1)
        .forEach((step, counted) -> seconds[step - oldest] = counted.responseSeconds());
    TimeGrid grid = new TimeGrid(endOf(oldest), played.stepSeconds(), rates.length);
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    columns.put(Series.REQUEST_RATE, rates);
    columns.put(Series.RESPONSE_TIME, seconds);
    double waiting = seen.map(Snapshot::waiting).orElse(0.0);
    if (waiting > 0) {
      double[] queue = new double[rates.length];
      Arrays.fill(queue, waiting);
      columns.put(Series.QUEUE_WAITING, queue);
    }
    return CompletableFuture.completedFuture(
        new MetricsReading(new MetricsWindow(grid, columns), ONE_UNIT)
            .with(query.outcomes().flatMap(asked -> outcomes(asked, newest))));
  }

  @Override
  public CompletionStage<SignalReading> read(ScalingTarget target, Instant now) {
    return CompletableFuture.completedFuture(
        seen.filter(Snapshot::hasLoad).map(this::signals).orElse(SignalReading.NONE));
  }

  private SignalReading signals(Snapshot snapshot) {
    double cpu = cpuPercentAtCapacity * snapshot.utilization();
    Map<Signal, Double> values =
        Map.of(
            Signal.AVERAGE_CPU,
            cpu,
            Signal.MAX_CPU,
            cpu,
            Signal.MEASURED,
            (double) snapshot.running(),
            Signal.AVERAGE_LIMIT_MEMORY,
            QUIET_MEMORY_PERCENT,
            Signal.MAX_LIMIT_MEMORY,
            QUIET_MEMORY_PERCENT,
            Signal.FAILED,
            0.0,
            Signal.REJECTED,
            0.0,
            Signal.QUEUED,
            0.0);
    Map<Signal, SignalReading.Sample> newest = new EnumMap<>(Signal.class);
    values.forEach(
        (signal, value) ->
            newest.put(signal, new SignalReading.Sample(value, snapshot.epochSecond())));
    return new SignalReading(newest);
  }

  @Override
  public CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {
    double[] means = new double[grid.length()];
    for (int i = 0; i < means.length; i++) {
      int newest = lastEndedBy(grid.epochSecondAt(i));
      means[i] = mean(lastEndedBy(grid.epochSecondAt(i - 1)), newest);
    }
    return CompletableFuture.completedFuture(
        new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, means)));
  }

  /** Returns the mean load of the steps after one up to another, or of the last one alone. */
  private double mean(int after, int last) {
    if (last < 0) {
      return Double.NaN;
    }
    int from = Math.max(0, Math.min(after, last - 1) + 1);
    int count = countBefore[last + 1] - countBefore[from];
    return count == 0 ? Double.NaN : (sumBefore[last + 1] - sumBefore[from]) / count;
  }

  /** Returns the last step that has ended by a moment; below 0 if there is none. */
  private int lastEndedBy(long epochSecond) {
    long ended = epochSecond - played.grid().startEpochSecond();
    return (int) Math.min(played.end() - 1L, Math.floorDiv(ended, played.stepSeconds()) - 1L);
  }

  private long endOf(int step) {
    return played.grid().epochSecondAt(step + 1);
  }
}
