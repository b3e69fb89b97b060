package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.load.SignalReading;
import java.util.Optional;

/**
 * The memory of the overload detection.
 *
 * @param trial the last scale-up because answers were slow
 * @param cpu the last mean processor use that was read, percent
 */
public record OverloadState(Optional<Trial> trial, Optional<SignalReading.Sample> cpu) {

  public static final OverloadState NONE = new OverloadState(Optional.empty(), Optional.empty());
}
