package io.productify.optimizer.state;

import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.LoadImputation;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.overload.LatencyBaseline;
import java.util.Optional;

/**
 * The last measurements of an application, for the times without new ones.
 *
 * @param imputation its replicas and reporters
 * @param size of a replica; shared by the applications of one group and task
 * @param baseline its usual response time; shared by all its groups
 * @param latencyLimit the rate at which a replica became too slow
 */
public record Measurements(
    LoadImputation imputation,
    Optional<Allocation> size,
    Optional<LatencyBaseline> baseline,
    Optional<StateRecord.LatencyLimit> latencyLimit) {

  /** Returns them after a reading. Only a whole load teaches them; what it lacks stays. */
  public Measurements after(MetricsReading reading, LoadImputation next) {
    MetricsWindow window = reading.window();
    if (!window.quality().measuresLoad()) {
      return new Measurements(next, size, baseline, latencyLimit);
    }
    return new Measurements(
        next,
        reading.allocation().filter(read -> reading.sizeDoubt().isEmpty()).or(() -> size),
        baseline.map(known -> known.after(window)).or(() -> LatencyBaseline.of(window)),
        latencyLimit);
  }

  /** Returns them with a latency limit, if one was found. */
  public Measurements with(Optional<StateRecord.LatencyLimit> found) {
    return new Measurements(imputation, size, baseline, found.or(() -> latencyLimit));
  }
}
