package io.productify.optimizer.load;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.ToDoubleFunction;

/**
 * The share of the answers that took longer than a latency, as far as a histogram knows it. Within
 * a bucket nothing is guessed.
 *
 * @param least the share that surely did, 0 to 1
 * @param most the share that may have
 * @param lowerSeconds the bound below the latency, if that is none itself
 * @param upperSeconds the bound above it; may be infinite
 */
public record SlowShare(double least, double most, double lowerSeconds, double upperSeconds) {

  /** Bounds are rounded, and converted from milliseconds. */
  public static final double ROUNDING = 1e-6;

  private static final MathContext TWO_DIGITS = new MathContext(2);

  public static SlowShare exactly(double share) {
    return new SlowShare(share, share, 0, 0);
  }

  /** Tells whether the buckets leave open if an objective is met. */
  public boolean isInDoubt(LatencyObjective objective) {
    double allowed = 1 - objective.percent() / 100;
    return least <= allowed && most > allowed;
  }

  /** Names the bound that a histogram lacks; empty if it can tell whether an objective is met. */
  public Optional<String> missingBound(LatencyObjective objective) {
    if (!isInDoubt(objective)) {
      return Optional.empty();
    }
    String place =
        Double.isFinite(upperSeconds)
            ? "between %s and %s".formatted(plain(lowerSeconds), plain(upperSeconds))
            : "above " + plain(lowerSeconds);
    return Optional.of(
        "the buckets cannot tell whether latency_ms is met (%s to %s exceed it): add a bound at %s s, %s"
            .formatted(percent(least), percent(most), plain(objective.seconds()), place));
  }

  private static String plain(double seconds) {
    return BigDecimal.valueOf(seconds)
        .round(MathContext.DECIMAL32)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(100 * share).round(TWO_DIGITS).stripTrailingZeros().toPlainString()
        + " %";
  }

  private record Bucket(double lower, double upper, double answers) {}

  /**
   * Reads histograms, each by its own bounds. The mean narrows the result: with every answer at the
   * lower bound of its bucket, the time that is left can lift only so many above the latency; and
   * likewise from the upper bounds.
   *
   * @param histograms for each replica or proxy, its answers up to each bound in seconds
   * @param meanSeconds of all answers; {@code NaN} if it is not known
   */
  public static SlowShare of(
      Collection<? extends SortedMap<Double, Double>> histograms,
      double latencySeconds,
      double meanSeconds) {
    List<Bucket> all = histograms.stream().flatMap(each -> buckets(each).stream()).toList();
    double answers = sum(all, bucket -> 1);
    double below = latencySeconds * (1 - ROUNDING);
    double slow = sum(all, bucket -> bucket.lower() >= below ? 1 : 0);
    List<Bucket> open =
        all.stream()
            .filter(bucket ->
                bucket.lower() < below && bucket.upper() > latencySeconds * (1 + ROUNDING))
            .toList();
    if (open.isEmpty()) {
      return exactly(answers > 0 ? slow / answers : 0);
    }
    double unknown = sum(open, bucket -> 1);
    double lower = open.stream().mapToDouble(Bucket::lower).max().orElseThrow();
    double upper = open.stream().mapToDouble(Bucket::upper).max().orElseThrow();
    double seconds = meanSeconds * answers;
    double most = (seconds - sum(all, Bucket::lower)) / (latencySeconds - lower);
    double least =
        (seconds
                - sum(
                    all,
                    bucket ->
                        bucket.lower() < below
                            ? Math.min(latencySeconds, bucket.upper())
                            : bucket.upper()))
            / (upper - latencySeconds);
    // A mean that contradicts the buckets narrows nothing.
    return new SlowShare(
        (slow + (least > 0 && least <= unknown ? least : 0)) / answers,
        (slow + (most >= 0 && most < unknown ? most : unknown)) / answers,
        lower,
        upper);
  }

  private static double sum(List<Bucket> buckets, ToDoubleFunction<Bucket> ofAnswer) {
    return buckets.stream()
        .mapToDouble(bucket -> bucket.answers() * ofAnswer.applyAsDouble(bucket))
        .sum();
  }

  /**
   * Returns the buckets with answers. A bound with fewer than a lower one is not in all series, and
   * is left out.
   */
  private static List<Bucket> buckets(SortedMap<Double, Double> histogram) {
    List<Bucket> buckets = new ArrayList<>();
    double lower = 0;
    double within = 0;
    for (Map.Entry<Double, Double> bound : histogram.entrySet()) {
      if (bound.getValue() > within * (1 + ROUNDING)) {
        buckets.add(new Bucket(lower, bound.getKey(), bound.getValue() - within));
      }
      if (bound.getValue() >= within * (1 - ROUNDING)) {
        lower = bound.getKey();
        within = bound.getValue();
      }
    }
    return buckets;
  }
}
