package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.Workload;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * The fewest replicas that hold the memory and the open requests of each step. No bound exceeds the
 * count that ran.
 */
final class LowerBounds {
  /** The running optimizer keeps the same distance to the limit. */
  private static final double MEMORY_SHARE = 0.9;

  /** A heap varies by this share of its room without any cause. */
  private static final double MEMORY_NOISE = 0.03;

  /** Usual servers take so many requests at once; more must have been seen. */
  private static final double USUAL_OPEN_REQUESTS = 100;

  private final ServiceHistory history;
  private final boolean mayDivide;
  private final double memoryBytes;
  private final boolean sharesMemory;
  private final double lowestCount;
  private final double openRequests;

  /**
   * @param scales whether the user has said so, so that constant memory is no divided data
   */
  LowerBounds(ServiceHistory history, Workload.Spec spec, boolean scales) {
    this.history = history;
    this.mayDivide = spec.memoryLimitBytes() > 0 && !scales;
    this.memoryBytes = spec.memoryBytes();
    this.lowestCount = Math.ceil(history.percentile(1, history::ran));
    this.openRequests = history.percentile(99, history::openRequests);
    this.sharesMemory =
        memoryRisesWith(history::replicaRate) || memoryRisesWith(step -> -history.ran(step));
  }

  private boolean memoryRisesWith(IntToDoubleFunction cause) {
    double low = history.percentile(10, cause);
    double high = history.percentile(90, cause);
    return history.percentile(
                50,
                step -> cause.applyAsDouble(step) >= high ? history.memoryBytes(step) : Double.NaN)
            - history.percentile(
                50,
                step -> cause.applyAsDouble(step) <= low ? history.memoryBytes(step) : Double.NaN)
        > MEMORY_NOISE * memoryBytes;
  }

  /** Returns the replicas for all memory in use, if those that stay had to take it over. */
  private int forMemory(int step) {
    return count(step, history.memoryBytes(step) / (MEMORY_SHARE * memoryBytes));
  }

  private int forOpenRequests(int step) {
    return count(step, history.openRequests(step) / Math.max(USUAL_OPEN_REQUESTS, openRequests));
  }

  private int count(int step, double fullness) {
    return fullness > 0 ? (int) Math.ceil(history.ran(step) * Math.min(1, fullness)) : 0;
  }

  private int shown(int step) {
    return Math.max(forOpenRequests(step), sharesMemory ? forMemory(step) : 0);
  }

  /**
   * Memory that follows neither the load nor the count may still be divided data, so it is a
   * replica's own only down to the lowest count that ran.
   */
  int at(int step) {
    return Math.max(shown(step), mayDivide ? (int) Math.min(lowestCount, forMemory(step)) : 0);
  }

  /** Returns the count below which a policy must not go at any time. */
  int minimum() {
    return (int) history.percentile(1, this::at);
  }

  /**
   * Returns why CPU gives no estimate; empty if neither memory nor open requests need more than a
   * count.
   */
  Optional<String> against(double count) {
    if (sharesMemory && history.percentile(99, this::forMemory) > count) {
      return Optional.of(
          "its memory grows with the share of each replica, and needs %d of them at the peak"
              .formatted(Math.round(history.percentile(99, this::forMemory))));
    }
    return Optional.of(
            "a replica holds up to %d open requests, and nothing shows that it can hold more"
                .formatted(Math.round(openRequests)))
        .filter(any -> openRequests > USUAL_OPEN_REQUESTS);
  }

  /** Says so if the minimum rests only on the guess that memory is divided. */
  Optional<String> doubt(int usualMinimum, String workload) {
    return Optional.of(
            "%d replicas are kept for their memory; if that is only the heap of each, add --include %s"
                .formatted(minimum(), workload))
        .filter(any -> minimum() > Math.max(usualMinimum, history.percentile(1, this::shown)));
  }
}
