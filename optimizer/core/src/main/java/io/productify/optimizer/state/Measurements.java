package io.productify.optimizer.state;

import io.productify.optimizer.learn.latency.LatencyBaseline;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.learn.objectives.LearnedLatency;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.quality.LoadImputation;
import java.time.Instant;
import java.util.Optional;

/**
 * The last measurements of an application, for the times without new ones.
 *
 * @param imputation its replicas and reporters
 * @param size of a replica; shared by the applications of one group and task
 * @param baseline its usual response time; shared by all its groups
 * @param latencyLimit the rate at which a replica became too slow; it is saved
 * @param latency the capacity within that latency, also if it is no limit
 */
public record Measurements(
    LoadImputation imputation,
    Optional<Allocation> size,
    Optional<LatencyBaseline> baseline,
    Optional<StateRecord.LatencyLimit> latencyLimit,
    Optional<LearnedLatency> latency) {

  /** Returns them after a reading. Only a whole load teaches them; what it lacks stays. */
  public Measurements after(MetricsReading reading, LoadImputation next) {
    MetricsWindow window = reading.window();
    if (!window.quality().measuresLoad()) {
      return new Measurements(next, size, baseline, latencyLimit, latency);
    }
    return new Measurements(
        next,
        reading.allocation().filter(read -> reading.sizeDoubt().isEmpty()).or(() -> size),
        baseline.map(known -> known.after(window)).or(() -> LatencyBaseline.of(window)),
        latencyLimit,
        latency);
  }

  /** Returns what is known at a latency. A saved limit may be newer than this instance's own. */
  public Optional<LearnedLatency> learnedAt(LatencyObjective objective) {
    Optional<LearnedLatency> own = latency.filter(known -> known.objective().equals(objective));
    return latencyLimit
        .filter(saved -> saved.latencySeconds() == objective.seconds())
        .map(saved ->
            new LearnedLatency(
                objective,
                new LatencyCapacity(saved.requestsPerSecond(), true),
                own.map(LearnedLatency::estimatedAt).orElse(Instant.EPOCH)))
        .or(() -> own);
  }

  /** Returns them with the capacity within a latency, if one was found. */
  public Measurements with(ScalingTarget target, Optional<LearnedLatency> found) {
    Optional<StateRecord.LatencyLimit> limit =
        found
            .filter(learned -> learned.capacity().isLimit())
            .map(learned ->
                new StateRecord.LatencyLimit(
                    learned.objective().seconds(), target, learned.capacity().requestsPerSecond()));
    return new Measurements(
        imputation, size, baseline, limit.or(() -> latencyLimit), found.or(() -> latency));
  }
}
