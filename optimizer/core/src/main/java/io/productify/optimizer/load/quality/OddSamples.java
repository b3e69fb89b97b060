package io.productify.optimizer.load.quality;

/**
 * Finds odd samples of a load: one or two that are far below the others of the last minutes. They
 * are usually a fault of the measurement, for example a failed scrape of one replica. A third low
 * sample is not odd, because the load has then fallen.
 *
 * <p>A sample is odd if it is below {@code low - max(0.1 * low, high - low)}. Here {@code high} is
 * the highest and {@code low} the second lowest of the {@value #COMPARED} samples before it. So in
 * a load that varies much, or is often zero, no sample is odd.
 */
final class OddSamples {

  private static final int COMPARED = 20;

  /** With fewer samples before it, a sample is never odd. */
  private static final int MIN_COMPARED = 8;

  private static final double LEAST_FALL = 0.1;

  private OddSamples() {}

  /**
   * Returns the samples with {@code NaN} in place of odd ones; the same array if none is odd.
   *
   * @param samples at least 0, {@code NaN} where missing
   */
  @SuppressWarnings("ReferenceEquality") // The array is copied only once.
  static double[] removed(double[] samples) {
    double[] kept = samples;
    double last = Double.NaN;
    double lastButOne = Double.NaN;
    for (int i = 0; i < samples.length; i++) {
      // A cheap test first: one of the last two samples is not below the second lowest.
      boolean fell = samples[i] < (1 - LEAST_FALL) * Math.max(last, lastButOne);
      if (fell && isOdd(samples, i)) {
        kept = kept == samples ? samples.clone() : kept;
        kept[i] = Double.NaN;
      }
      if (Double.isFinite(samples[i])) {
        lastButOne = last;
        last = samples[i];
      }
    }
    return kept;
  }

  private static boolean isOdd(double[] samples, int index) {
    double lowest = Double.POSITIVE_INFINITY;
    double low = Double.POSITIVE_INFINITY;
    double high = 0;
    int compared = 0;
    for (int i = index - 1; i >= 0 && compared < COMPARED; i--) {
      double sample = samples[i];
      if (Double.isFinite(sample)) {
        low = Math.min(low, Math.max(lowest, sample));
        lowest = Math.min(lowest, sample);
        high = Math.max(high, sample);
        compared++;
      }
    }
    double fall = Math.max(LEAST_FALL * low, high - low);
    return compared >= MIN_COMPARED && samples[index] < low - fall;
  }
}
