package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.metrics.simulated.ReplicaModel;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.TreeMap;

/** The replicas of a {@link Service} in each step of a trace. Immutable. */
public final class PlayedService {

  /** A release is news for so long. */
  private static final int RECENT_SECONDS = 900;

  private final Service service;
  private final PlayedTrace played;
  private final OptionalDouble latencySeconds;

  /** The replicas of each release, by its second. */
  private final TreeMap<Long, ReplicaModel> releases = new TreeMap<>();

  /** The capacity of the trace is the throughput of a saturated replica. */
  public PlayedService(Service service, PlayedTrace played) {
    double throughput = played.requestsPerSecondPerReplica();
    this.service = service;
    this.played = played;
    this.latencySeconds =
        service.latencySeconds().isPresent()
            ? service.latencySeconds()
            : service.kind().latencySeconds(throughput);
    releases.put(Long.MIN_VALUE, new ReplicaModel(service.kind(), throughput, latencySeconds));
    service
        .releases()
        .forEach(
            release ->
                releases.put(
                    release.second(),
                    new ReplicaModel(
                        service.kind(), release.speed() * throughput, latencySeconds)));
  }

  Service service() {
    return service;
  }

  OptionalDouble latencySeconds() {
    return latencySeconds;
  }

  private long secondOf(int step) {
    return (long) (step - played.first()) * played.stepSeconds();
  }

  private Map.Entry<Long, ReplicaModel> release(int step) {
    return Objects.requireNonNull(releases.floorEntry(secondOf(step)));
  }

  /** Returns the throughput of a replica in a step, divided by that of the first release. */
  double speed(int step) {
    return release(step).getValue().throughput() / played.requestsPerSecondPerReplica();
  }

  boolean isJustReleased(int step) {
    return release(step).getKey() >= secondOf(step) - RECENT_SECONDS;
  }

  /** Returns the expected answers in a step, without the errors of a dependency. */
  public ReplicaModel.Answers answers(int step, double replicas) {
    return release(step).getValue().at(played.rate(step), replicas);
  }

  /** Returns the answers that counters show of a step. */
  ReplicaModel.Answers counted(int step, double replicas) {
    long second = secondOf(step);
    double failing =
        service.failures().stream()
            .filter(
                failure ->
                    second + played.stepSeconds() > failure.second()
                        && second < failure.second() + failure.lengthSeconds())
            .mapToDouble(Service.Failure::share)
            .max()
            .orElse(0);
    return ReplicaModel.counted(
        answers(step, replicas), played.rate(step) * played.stepSeconds(), failing, step);
  }
}
