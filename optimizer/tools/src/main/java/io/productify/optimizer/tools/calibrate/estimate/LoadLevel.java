package io.productify.optimizer.tools.calibrate.estimate;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * Load of one replica in all stretches of about the same utilization, within five percentage
 * points.
 *
 * @param stretches number of stretches
 * @param utilization median share of the allocated processor that was used
 * @param requestsPerSecond median requests per second of one replica
 * @param responseSeconds median response time; {@code NaN} if unknown
 */
public record LoadLevel(
    int stretches, double utilization, double requestsPerSecond, double responseSeconds) {

  static final double WIDTH = 0.05;

  /** A level with fewer stretches is ignored. */
  static final int LEAST_STRETCHES = 10;

  /**
   * Groups stretches by utilization. Each level counts once, so that long idle nights weigh no more
   * than a busy hour. Medians tolerate outliers in almost half of the stretches.
   */
  static List<LoadLevel> of(List<Stretch> stretches) {
    TreeMap<Integer, List<Stretch>> sorted = new TreeMap<>();
    for (Stretch stretch : stretches) {
      sorted
          .computeIfAbsent((int) (stretch.utilization() / WIDTH), level -> new ArrayList<>())
          .add(stretch);
    }
    return sorted.values().stream()
        .filter(level -> level.size() >= LEAST_STRETCHES)
        .map(LoadLevel::level)
        .toList();
  }

  private static LoadLevel level(List<Stretch> stretches) {
    return new LoadLevel(
        stretches.size(),
        median(stretches.stream().mapToDouble(Stretch::utilization).toArray()),
        median(stretches.stream().mapToDouble(Stretch::rate).toArray()),
        median(
            stretches.stream()
                .mapToDouble(Stretch::responseSeconds)
                .filter(Double::isFinite)
                .toArray()));
  }

  /** Returns the median; {@code NaN} without values. */
  static double median(double[] values) {
    return new Median().evaluate(values);
  }
}
