package io.productify.optimizer.tools.traces;

import io.productify.optimizer.simulation.service.Trace;
import java.util.Arrays;
import java.util.Optional;

/**
 * Finds the signs that a file is not the load that it is read as.
 *
 * @param indexes its longest series, in the order of time
 */
record Doubts(Samples samples, int[] indexes, Spacing spacing) {

  private static final int MIN_VALUES = 10;
  private static final double LEAST_REGULAR_SHARE = 0.6;

  /** A counter is reset at most once in this many values. */
  private static final int VALUES_PER_RESET = 30;

  Optional<String> aboutGaps(Trace trace) {
    int points = trace.grid().length();
    boolean mostMissing = 2 * trace.missing() > points;
    boolean uneven = indexes.length >= MIN_VALUES && spacing.regularShare() < LEAST_REGULAR_SHARE;
    String missing =
        mostMissing
            ? "most points are missing (%d of %d): ".formatted(trace.missing(), points)
            : "";
    if (uneven) {
      return Optional.of(
          "%sthe times are uneven: %s, and %s. If these are several series, add a column that names them; else give --step-seconds"
              .formatted(missing, distance(1), distance(2)));
    }
    return Optional.of(missing + longestGap()).filter(text -> mostMissing);
  }

  private String distance(int i) {
    return "%s is %.0f s after %s"
        .formatted(
            samples.place(indexes[i]),
            samples.second(indexes[i]) - samples.second(indexes[i - 1]),
            samples.place(indexes[i - 1]));
  }

  /** Returns where the longest time without a value begins. */
  String longestGap() {
    int known = indexes[0];
    int before = known;
    double longest = 0;
    for (int index : indexes) {
      if (samples.second(index) - samples.second(known) > longest) {
        longest = samples.second(index) - samples.second(known);
        before = known;
      }
      known = Double.isNaN(samples.value(index)) ? known : index;
    }
    return "the longest gap, of %.0f s, follows %s; look for a wrong time there"
        .formatted(longest, samples.place(before));
  }

  Optional<String> aboutCounter() {
    int[] known = Arrays.stream(indexes).filter(i -> !Double.isNaN(samples.value(i))).toArray();
    int rises = 0;
    int resets = 0;
    for (int i = 1; i < known.length; i++) {
      double before = samples.value(known[i - 1]);
      double value = samples.value(known[i]);
      if (value < before && value > before / 2) {
        return Optional.empty();
      }
      rises += value > before ? 1 : 0;
      resets += value < before ? 1 : 0;
    }
    if (known.length < MIN_VALUES
        || 2 * rises < known.length
        || resets * VALUES_PER_RESET > known.length) {
      return Optional.empty();
    }
    return Optional.of(
        "the values never fall from %s to %s%s, like those of a counter. Give --values counter, or --values per-second if they are a rate"
            .formatted(
                samples.place(known[0]),
                samples.place(known[known.length - 1]),
                resets == 0 ? "" : " except for resets"));
  }
}
