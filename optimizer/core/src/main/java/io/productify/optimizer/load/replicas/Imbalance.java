package io.productify.optimizer.load.replicas;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.ReplicaSeries.Life;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The CPU of each warm replica as a multiple of their mean. It is a moving average, because the
 * highest of many noisy samples would look like a busy replica. Immutable.
 *
 * @param shares by the name of the replica
 * @param epochSecond the newest point that they include
 */
record Imbalance(Map<String, Share> shares, long epochSecond) {
  static final Imbalance NONE = new Imbalance(Map.of(), Long.MIN_VALUE);

  private static final int MEMORY_SECONDS = 300;

  /** A replica counts once it has been measured for so long. */
  private static final int LEAST_SECONDS = 120;

  record Share(double ofTheMean, int seconds) {
    Share after(double share, int step) {
      return new Share(
          ofTheMean + (share - ofTheMean) * step / (seconds + step),
          Math.min(MEMORY_SECONDS, seconds + step));
    }
  }

  /**
   * Adds the points of a grid that it does not have yet, and forgets the replicas that are gone.
   */
  Imbalance after(List<Life> lives, TimeGrid grid) {
    Map<String, Share> next = new HashMap<>(shares);
    long since = Math.max(epochSecond, grid.endEpochSecond() - 2 * MEMORY_SECONDS);
    for (int i = 0; i < grid.length(); i++) {
      if (grid.epochSecondAt(i) > since) {
        add(lives, i, grid.stepSeconds(), next);
      }
    }
    next.keySet()
        .retainAll(
            lives.stream()
                .filter(one -> one.newest().stays())
                .map(one -> one.series().name())
                .collect(Collectors.toSet()));
    return new Imbalance(next, grid.endEpochSecond());
  }

  private static void add(List<Life> lives, int point, int seconds, Map<String, Share> shares) {
    List<Life> working = lives.stream().filter(one -> one.points().get(point).works()).toList();
    double mean =
        working.stream().mapToDouble(one -> one.points().get(point).use()).average().orElse(0);
    for (Life one : working) {
      String name = one.series().name();
      double share = one.points().get(point).use() / mean;
      shares.put(name, shares.getOrDefault(name, new Share(1, 0)).after(share, seconds));
    }
  }

  /** Returns the multiple of the busiest replica; {@code NaN} until one is known. */
  double busiest() {
    return shares.values().stream()
        .filter(share -> share.seconds >= LEAST_SECONDS)
        .mapToDouble(Share::ofTheMean)
        .max()
        .orElse(Double.NaN);
  }
}
