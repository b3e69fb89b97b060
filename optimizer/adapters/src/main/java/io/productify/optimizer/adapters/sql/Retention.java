package io.productify.optimizer.adapters.sql;

import java.time.Duration;
import java.util.OptionalInt;

/**
 * The age limits and size limits of the store.
 *
 * @param decisions age at which decisions and the frames of recordings are deleted
 * @param state time without a request after which the state of an application is deleted
 * @param megabytes largest size of the store; empty for the default
 * @param frameMegabytes largest size of the frames of recordings
 * @param defaultMegabytes the limit where none is set
 */
public record Retention(
    Duration decisions,
    Duration state,
    OptionalInt megabytes,
    int frameMegabytes,
    int defaultMegabytes) {

  /** This suits a disk that other programs use too; it is also the most that journald takes. */
  private static final int DEFAULT_MEGABYTES = 4000;

  public Retention(Duration decisions, Duration state, OptionalInt megabytes, int frameMegabytes) {
    this(decisions, state, megabytes, frameMegabytes, DEFAULT_MEGABYTES);
  }

  public Retention {
    if (decisions.isNegative() || decisions.isZero()) {
      throw new IllegalArgumentException(
          "optimizer.decisions.retention-days must be at least 1, was " + decisions.toDays());
    }
    if (state.isNegative() || state.isZero()) {
      throw new IllegalArgumentException(
          "optimizer.decisions.state-retention-days must be at least 1, was " + state.toDays());
    }
    if (megabytes.orElse(1) < 1) {
      throw new IllegalArgumentException(
          "optimizer.decisions.max-megabytes must be at least 1, was %d; leave it out for %d"
              .formatted(megabytes.getAsInt(), defaultMegabytes));
    }
    if (frameMegabytes < 0) {
      throw new IllegalArgumentException(
          "optimizer.recording.max-megabytes must be at least 0, was " + frameMegabytes);
    }
  }
}
