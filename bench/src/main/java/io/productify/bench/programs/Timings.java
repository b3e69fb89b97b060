package io.productify.bench.programs;

import java.util.Arrays;
import java.util.Locale;

/** The times of repeated work, milliseconds. */
final class Timings {

  /** The work to time. */
  interface Work {
    void run() throws Exception;
  }

  private static final double NANOS_PER_MILLI = 1e6;

  private final double[] sortedMillis;

  Timings(double[] millis) {
    this.sortedMillis = millis.clone();
    Arrays.sort(sortedMillis);
  }

  /** Does the work {@code warmUp} times untimed, then {@code rounds} times. */
  static Timings of(int warmUp, int rounds, Work work) throws Exception {
    return inTurns(warmUp, rounds, work)[0];
  }

  /** Does so with several kinds of work in turns, so that a busy moment slows all alike. */
  static Timings[] inTurns(int warmUp, int rounds, Work... kinds) throws Exception {
    double[][] millis = new double[kinds.length][rounds];
    for (int round = -warmUp; round < rounds; round++) {
      for (int kind = 0; kind < kinds.length; kind++) {
        long start = System.nanoTime();
        kinds[kind].run();
        millis[kind][Math.max(0, round)] = (System.nanoTime() - start) / NANOS_PER_MILLI;
      }
    }
    return Arrays.stream(millis).map(Timings::new).toArray(Timings[]::new);
  }

  double percentile(double share) {
    return sortedMillis[(int) Math.ceil(share * sortedMillis.length) - 1];
  }

  @Override
  public String toString() {
    return String.format(
        Locale.ROOT,
        "min %.2f, p50 %.2f, p99 %.2f, max %.2f ms (%d rounds)",
        sortedMillis[0],
        percentile(0.5),
        percentile(0.99),
        sortedMillis[sortedMillis.length - 1],
        sortedMillis.length);
  }
}
