package io.productify.optimizer.load.quality;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.DataQuality.Defect;
import io.productify.optimizer.load.Reporters;
import java.util.Arrays;

/**
 * Finds request rates that no traffic can have caused. A spike is ten times as high as all rates
 * before it, and over within two memories of a rate. It is false if a counter goes back right after
 * it, or if it is a hundred times as high and more than any replica answers.
 *
 * <p>A spike at the end of the window may be a surge, so it stays there, unconfirmed.
 */
final class FalseSpikes {

  private static final int MIN_EARLIER_RATES = 20;
  private static final double SUSPECT_FACTOR = 10;
  private static final double ABSURD_FACTOR = 100;
  private static final double MAX_RATE_PER_REPLICA = 10_000;

  private FalseSpikes() {}

  /** Replaces false spikes by {@code NaN}, and returns the quality of the newest rate. */
  static DataQuality remove(double[] rates, Reporters reporters, int replicas) {
    double highest = 0;
    int earlier = 0;
    int i = 0;
    while (i < rates.length) {
      int end = earlier < MIN_EARLIER_RATES || highest == 0 ? i : endOfSpike(rates, i, highest);
      if (end > i && end - i <= 2 * reporters.memorySteps()) {
        double peak = Arrays.stream(rates, i, end).max().orElse(0);
        boolean absurd = peak > ABSURD_FACTOR * highest && peak > MAX_RATE_PER_REPLICA * replicas;
        if (end == rates.length) {
          return absurd || 2 * (end - i) < reporters.memorySteps()
              ? DataQuality.of(Defect.UNCONFIRMED, "the jump of the load is not confirmed yet")
              : DataQuality.COMPLETE;
        }
        // A counter that goes back takes its reporter out of the sum.
        if (absurd || reporters.counts()[end] < reporters.counts()[end - 1]) {
          Arrays.fill(rates, i, end, Double.NaN);
        }
      }
      for (int until = Math.max(end, i + 1); i < until; i++) {
        if (rates[i] >= 0) {
          highest = Math.max(highest, rates[i]);
          earlier++;
        }
      }
    }
    return DataQuality.COMPLETE;
  }

  private static int endOfSpike(double[] rates, int start, double highest) {
    int end = start;
    while (end < rates.length && rates[end] > SUSPECT_FACTOR * highest) {
      end++;
    }
    return end;
  }
}
