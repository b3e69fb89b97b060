package io.productify.optimizer.simulation.service;

import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.view.baseline.Snapshot;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.stream.DoubleStream;

/**
 * The coarse service: plays the rates of a trace at its step. Steps are long beside the time of a
 * request, so each queue is in its steady state. Of the faults of a service it plays releases and a
 * failing dependency.
 */
public final class RateService implements SimulatedService {

  private static final NoiseProfile NOISE = NoiseProfile.ordinary();
  private static final double PARTNER_SECONDS = 0.02;
  private static final double PARTNER_ERRORS = 1e-4;

  private final PlayedTrace played;
  private final Replicas replicas;
  private final Events events;
  private final Map<Double, ReplicaModel> bySpeed = new HashMap<>();

  /** Unserved work, in the load that one replica serves in a step. */
  private double waiting;

  /**
   * The replicas of a coarse service. The capacity of the trace is their throughput when saturated.
   *
   * @param latencySeconds answers that take longer are lost to their clients
   * @param counted whether a proxy counts errors and response times; else a request is a second of
   *     work
   * @param carried whether unserved work waits for the next step
   * @param noisy whether the counters also have the time and the errors of a partner, with the
   *     {@link NoiseProfile#ordinary} noise
   */
  public record Replicas(
      ReplicaKind kind,
      OptionalDouble latencySeconds,
      boolean counted,
      boolean carried,
      boolean noisy) {}

  public RateService(PlayedTrace played, Replicas replicas, Events events) {
    this.played = played;
    this.replicas = replicas;
    this.events = events;
  }

  public Replicas replicas() {
    return replicas;
  }

  private int stepAt(long epochSecond) {
    return (int) ((epochSecond - played.grid().startEpochSecond()) / played.stepSeconds());
  }

  private double speed(int step) {
    return events.amount(Fault.RELEASE, played.grid().epochSecondAt(step)).orElse(1);
  }

  /** Returns the load of a step in saturated replicas of its release. */
  public double demand(int step) {
    return played.demand(step) / speed(step);
  }

  /** Returns the expected answers in a step, without the errors of a dependency. */
  public ReplicaModel.Answers answers(int step, double ready) {
    return bySpeed
        .computeIfAbsent(
            speed(step),
            speed ->
                new ReplicaModel(
                    replicas.kind(),
                    speed * played.requestsPerSecondPerReplica(),
                    replicas.latencySeconds()))
        .at(played.rate(step), ready);
  }

  /** Returns the counters of a step that is not played. */
  public Traffic.Counted recorded(int step) {
    double rate = played.rate(step);
    return new Traffic.Counted(
        rate,
        played.hasRecordedNoise() ? rate * recordedErrors(step) : Double.NaN,
        replicas.counted() ? rate * played.recorded(Usage.RESPONSE_SECONDS, step) : rate,
        new double[0]);
  }

  /** A counter of errors has no series before the first one. */
  private double recordedErrors(int step) {
    double share = played.recorded(Usage.FAILED_SHARE, step);
    return share > 0 ? Math.min(1, share) : 0;
  }

  /** Returns the factor that makes the recorded response time of an unloaded one. */
  private double recordedTime(int step) {
    return played.hasRecordedNoise() && played.rate(step) > 0
        ? played.recorded(Usage.RESPONSE_SECONDS, step)
            * played.requestsPerSecondPerReplica()
            / replicas.kind().workers
        : 1;
  }

  @Override
  public Traffic play(long epochSecond, int seconds, int ready) {
    int step = stepAt(epochSecond);
    double rate = played.rate(step);
    if (replicas.carried()) {
      double arriving = Double.isNaN(rate) ? 0 : played.demand(step);
      waiting = Math.max(0, waiting + (arriving - ready) * seconds / played.stepSeconds());
      return new Traffic(recorded(step), rate, 0);
    }
    ReplicaModel.Answers expected = answers(step, ready);
    if (!replicas.counted() || Double.isNaN(rate)) {
      return new Traffic(recorded(step), rate, rate * expected.badShare());
    }
    ReplicaModel.Answers seen =
        ReplicaModel.counted(
            expected,
            rate * seconds,
            Math.max(
                events.mean(Fault.FAILING_DEPENDENCY, epochSecond, seconds),
                PARTNER_ERRORS * noise(NoiseProfile.Of.ERRORS, epochSecond) + recordedErrors(step)),
            epochSecond);
    double[] within =
        replicas.latencySeconds().isPresent()
            ? new double[] {rate * (1 - seen.slowShare()), rate}
            : new double[0];
    return new Traffic(
        new Traffic.Counted(
            rate,
            rate * seen.failedShare(),
            rate
                * (seen.responseSeconds() * recordedTime(step)
                    + PARTNER_SECONDS * noise(NoiseProfile.Of.AWAITING, epochSecond)),
            within),
        rate,
        rate * expected.badShare());
  }

  private double noise(NoiseProfile.Of quantity, long epochSecond) {
    return replicas.noisy()
        ? NOISE.factor(quantity, 0, epochSecond - played.grid().startEpochSecond())
        : 0;
  }

  @Override
  public Snapshot snapshot(long epochSecond, int ready, int asked) {
    int newest = stepAt(epochSecond) - 1;
    return new Snapshot(epochSecond, ready, demand(newest), asked, waiting, newest);
  }

  /** The model tells only whether an answer is slow, so all slow ones are in a second bucket. */
  @Override
  public double[] bucketBounds() {
    return replicas.latencySeconds().stream()
        .flatMap(seconds -> DoubleStream.of(seconds, 2 * seconds))
        .toArray();
  }
}
