package io.productify.optimizer.adapters.recording;

import io.productify.optimizer.load.ScalingTarget;
import java.time.Instant;
import java.util.List;
import java.util.function.Predicate;

/** Port: the recent frames of all applications. */
@FunctionalInterface
public interface FrameStore {
  FrameStore NONE = (target, until, wantsMore) -> {};

  /**
   * A frame in a store.
   *
   * @param segment the id of the first decision of its segment
   * @param ordinal its place in the segment, from 0
   * @param body its line of a recording, compressed
   */
  record Row(ScalingTarget target, Instant at, String segment, int ordinal, byte[] body) {}

  /**
   * Passes on the bodies of each segment, the newest segment first, for as long as they are wanted.
   * A segment ends before its first missing frame.
   *
   * @throws io.productify.optimizer.view.decisions.LogUnavailableException if the store cannot be
   *     read
   */
  void read(ScalingTarget target, Instant until, Predicate<List<byte[]>> wantsMore);
}
