package io.productify.optimizer.load;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;

/** Port: reads the signals of an application. */
public interface SignalSource {

  /**
   * Reads all available signals, without blocking the caller. Never fails: a signal that cannot be
   * read is missing.
   */
  CompletionStage<SignalReading> read(ScalingTarget target, Instant now);

  /**
   * Reads them without the replicas that are younger than a time, if the source knows their age.
   */
  default CompletionStage<SignalReading> readWarm(
      ScalingTarget target, Duration warmUp, Instant now) {
    return read(target, now);
  }
}
