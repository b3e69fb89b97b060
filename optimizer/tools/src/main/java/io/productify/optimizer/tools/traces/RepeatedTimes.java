package io.productify.optimizer.tools.traces;

import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Tells why a time occurs twice in a file: for two series, in a copied row, or because the clocks
 * were set back.
 */
record RepeatedTimes(Samples samples, TraceOptions options) {

  /** A series with this share of regular steps has a rhythm of its own. */
  private static final double REGULAR = 0.9;

  /** Returns the indexes of each series in the order of time, with each time once. */
  Map<String, int[]> series() {
    if (hasZone() && !samples.times().contains(TimeCells.NO_ZONE)) {
      applyZone();
    }
    Map<String, int[]> series = grouped();
    series.replaceAll((name, indexes) -> withoutRepeats(indexes));
    return series;
  }

  private boolean hasZone() {
    return !options.zone().normalized().equals(ZoneOffset.UTC);
  }

  /** UTC never repeats an hour, so times that do are local ones, whatever they are marked as. */
  private void applyZone() {
    if (grouped().values().stream()
        .anyMatch(
            all -> IntStream.range(1, all.length).anyMatch(i -> conflict(all[i - 1], all[i])))) {
      samples.retime(new TimeCells(options, "")::asLocal, "local times in " + options.zone());
      samples
          .warnings()
          .add(
              "the times are marked as UTC, but some come twice: they are read as local times in "
                  + options.zone());
    } else {
      samples.warnings().add("--zone is not used, because the times of this file need none");
    }
  }

  private boolean conflict(int one, int other) {
    return samples.second(one) == samples.second(other)
        && Double.compare(samples.value(one), samples.value(other)) != 0;
  }

  /**
   * Labels name series if rows with different ones share a time or take turns. Otherwise they are
   * remarks.
   */
  private Map<String, int[]> grouped() {
    Map<String, int[]> columns = samples.groupedBy(Samples.Name::column);
    if (samples.chosen().size() == columns.size()) {
      return columns;
    }
    Map<String, int[]> labelled = samples.groupedBy(Samples.Name::text);
    Spacing together = Spacing.of(samples, Resampler.longest(columns));
    Spacing apart = Spacing.of(samples, Resampler.longest(labelled));
    boolean takeTurns = apart.regularShare() > REGULAR && apart.median() > 1.1 * together.median();
    return repeats(columns) > repeats(labelled) || takeTurns ? labelled : columns;
  }

  private long repeats(Map<String, int[]> series) {
    return series.values().stream()
        .mapToLong(all ->
            IntStream.range(1, all.length)
                .filter(i -> samples.second(all[i - 1]) == samples.second(all[i]))
                .count())
        .sum();
  }

  private int[] withoutRepeats(int[] indexes) {
    int kept = 1;
    for (int i = 1; i < indexes.length; i++) {
      int before = indexes[kept - 1];
      int index = indexes[i];
      if (samples.second(index) != samples.second(before)) {
        indexes[kept++] = index;
        continue;
      }
      String repeat =
          "%s has the time of %s".formatted(samples.place(index), samples.place(before));
      if (conflict(before, index)) {
        throw new Mistake(
            "%s, and another value. %s; if these are several series, add a column that names them; if a spreadsheet has rounded the times, export them again",
            repeat,
            hasZone()
                ? "A change of the clocks in %s does not explain that".formatted(options.zone())
                : "If these are local times without an offset and the clocks were set back, give --zone");
      }
      if (samples.warnings().stream().noneMatch(text -> text.endsWith("count once"))) {
        samples.warnings().add(repeat + ", and its value; such rows count once");
      }
    }
    return kept == indexes.length ? indexes : Arrays.copyOf(indexes, kept);
  }
}
