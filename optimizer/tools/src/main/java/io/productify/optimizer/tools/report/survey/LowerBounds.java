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

  private final ServiceHistory history;
  private final boolean mayDivide;
  private final boolean loadDoubles;
  private final double memoryBytes;
  private final boolean sharesMemory;
  private final double lowestCount;
  private final double workers;

  /**
   * @param scales whether the user has said so, so that constant memory is no divided data
   */
  LowerBounds(ServiceHistory history, Workload.Spec spec, boolean scales) {
    this.history = history;
    this.mayDivide = spec.memoryLimitBytes() > 0 && !scales;
    this.loadDoubles = history.loadDoubles();
    this.memoryBytes = spec.memoryBytes();
    this.lowestCount = Math.ceil(history.percentile(1, history::ran));
    this.workers = history.workers();
    this.sharesMemory =
        memoryRisesWith(history::replicaRate) || memoryRisesWith(step -> -history.ran(step));
  }

  private boolean memoryRisesWith(IntToDoubleFunction cause) {
    return history.atHighest(cause, history::memoryBytes)
            - history.atHighest(step -> -cause.applyAsDouble(step), history::memoryBytes)
        > MEMORY_NOISE * memoryBytes;
  }

  /** Returns the replicas for all memory in use, if those that stay had to take it over. */
  private int forMemory(int step) {
    return count(step, history.memoryBytes(step) / (MEMORY_SHARE * memoryBytes));
  }

  private int forOpenRequests(int step) {
    return count(step, history.openRequests(step) / workers);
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

  /** Memory that stays level while the load doubles is most likely a heap. */
  int likelyAt(int step) {
    return loadDoubles ? shown(step) : at(step);
  }

  /** Returns the count below which a policy must not go at any time. */
  int minimum() {
    return (int) history.percentile(1, this::at);
  }

  /** Says so if the minimum rests only on the guess that memory is divided. */
  Optional<String> doubt(int usualMinimum, String workload) {
    return Optional.of(
            "%d replicas are kept for their memory, which may be divided data; if it is only the heap of each, %sadd --include %s"
                .formatted(minimum(), loadDoubles ? "as a likely saving supposes, " : "", workload))
        .filter(any -> minimum() > Math.max(usualMinimum, history.percentile(1, this::shown)));
  }
}
