package io.productify.optimizer.tools.backtest;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.SignalReading;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class SimulatedPrometheusTest {

  private static SimulatedPrometheus prometheus(double cpuAtCapacity) {
    return new SimulatedPrometheus(PlayedTraces.of(60, new double[] {1, 1}, 1), cpuAtCapacity);
  }

  private static SignalReading seen(double cpuAtCapacity, int running, double load) {
    SimulatedPrometheus signals = prometheus(cpuAtCapacity);
    signals.see(new Snapshot(600, running, load, running, 0, 1));
    return read(signals);
  }

  private static SignalReading read(SimulatedPrometheus signals) {
    return signals
        .read(ScalingTarget.of("", "backtest", ""), Instant.ofEpochSecond(600))
        .toCompletableFuture()
        .join();
  }

  @Test
  void aReplicaThatServesItsCapacityIsAsBusyAsWasSaid() {
    SignalReading reading = seen(75, 4, 4);
    assertThat(reading.values())
        .containsEntry(Signal.AVERAGE_CPU, 75.0)
        .containsEntry(Signal.MAX_CPU, 75.0)
        .containsEntry(Signal.MEASURED, 4.0)
        .containsEntry(Signal.REJECTED, 0.0);
    assertThat(reading.newest().values())
        .extracting(SignalReading.Sample::epochSecond)
        .containsOnly(600L);
  }

  @Test
  void whatIsTooMuchIsSeenInFull() {
    assertThat(seen(80, 2, 5).values()).containsEntry(Signal.AVERAGE_CPU, 200.0);
  }

  @Test
  void aLoadThatWasNotRecordedIsNoLoadOfZero() {
    assertThat(seen(75, 4, Double.NaN).newest()).isEmpty();
    assertThat(read(prometheus(75)).newest()).as("before anything was seen").isEmpty();
  }
}
