package io.productify.optimizer.tools.traces;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.traces.TraceOptions.Values;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Puts the samples of a file on a grid of request rates. The grid starts at the first time, and
 * each value goes to the nearest point. Several values of a series at one point are their mean, and
 * the series are added up. A point is missing if it has no value, or lacks a tenth of its load
 * because a series has a gap there.
 */
final class Resampler {

  private static final int LONGEST_STEP_SECONDS = 86_400;
  private static final double LACKING_SHARE = 0.1;

  /** A series with values at this share of the points is expected at both ends too. */
  private static final double THROUGHOUT = 0.9;

  private final Samples samples;
  private final TraceOptions options;
  private final Map<String, int[]> series;
  private final Spacing spacing;

  Resampler(Samples samples, TraceOptions options) {
    if (samples.size() < 2) {
      throw new Mistake("a trace must have at least 2 rows, had %d", samples.size());
    }
    this.samples = samples;
    this.options = options;
    this.series = new RepeatedTimes(samples, options).series();
    this.spacing = Spacing.of(samples, longest(series));
  }

  static int[] longest(Map<String, int[]> series) {
    return series.values().stream().max(Comparator.comparingInt(all -> all.length)).orElseThrow();
  }

  TraceFile.Reading reading() {
    if (longest(series).length < 2) {
      throw new Mistake("a trace must have at least 2 times, had 1: export a range of time");
    }
    Values values = options.values().orElseGet(() -> ValueNames.of(samples));
    Trace trace = onGrid(options.stepSeconds().orElseGet(this::medianStep), values);
    if (trace.missing() == trace.grid().length()) {
      throw new Mistake("has no load: all values of %s are missing", names());
    }
    Doubts doubts = new Doubts(samples, longest(series), spacing);
    doubts.aboutGaps(trace).ifPresent(samples.warnings()::add);
    if (options.values().isEmpty()) {
      doubts.aboutCounter().ifPresent(samples.warnings()::add);
    }
    return new TraceFile.Reading(trace, summary(trace, values), List.copyOf(samples.warnings()));
  }

  private int medianStep() {
    if (spacing.median() > LONGEST_STEP_SECONDS) {
      throw new Mistake(
          "rows are %.0f seconds apart, at most %d are a step",
          spacing.median(), LONGEST_STEP_SECONDS);
    }
    return Math.max(1, (int) Math.round(spacing.median()));
  }

  private Trace onGrid(int step, Values values) {
    Comparator<Integer> byTime = Comparator.comparingDouble(samples::second);
    int first = series.values().stream().map(all -> all[0]).min(byTime).orElseThrow();
    int last = series.values().stream().map(all -> all[all.length - 1]).max(byTime).orElseThrow();
    double start = samples.second(first);
    double points = Math.floor((samples.second(last) - start) / step + 0.5) + 1;
    if (points > samples.most()) {
      throw new Mistake(
          "%s and %s are %.0f points of %d s apart, at most %d can be, and most of them have no load: %s",
          samples.place(first),
          samples.place(last),
          points,
          step,
          samples.most(),
          new Doubts(samples, longest(series), spacing).longestGap());
    }
    Sum sum = new Sum((int) points);
    for (int[] indexes : series.values()) {
      sum.add(
          IntStream.of(indexes)
              .map(index -> (int) Math.floor((samples.second(index) - start) / step + 0.5))
              .toArray(),
          IntStream.range(0, indexes.length).mapToDouble(i -> rate(indexes, i, values)).toArray());
    }
    return new Trace(new TimeGrid(Math.round(start), step, (int) points), sum.rates());
  }

  private double rate(int[] indexes, int i, Values values) {
    double value = samples.value(indexes[i]);
    return switch (values) {
      case PER_SECOND -> value;
      case PER_MINUTE -> value / 60;
      case PER_ROW -> value / spacing.median();
      case COUNTER -> {
        int next = indexes[Math.min(i + 1, indexes.length - 1)];
        double rise = samples.value(next) - value;
        // A counter that falls was reset, and the last one has no rise.
        yield rise >= 0 ? rise / (samples.second(next) - samples.second(indexes[i])) : Double.NaN;
      }
    };
  }

  private String names() {
    List<String> names = List.copyOf(series.keySet());
    return names.size() == 1
        ? Mistake.quoted(names.get(0))
        : "the sum of %s (--column chooses)".formatted(Samples.listed(names));
  }

  private String summary(Trace trace, Values values) {
    String unit =
        switch (values) {
          case PER_SECOND -> "requests per second";
          case PER_MINUTE -> "requests per minute";
          case PER_ROW -> "requests per %.0f s".formatted(spacing.median());
          case COUNTER -> "a counter";
        };
    TimeGrid grid = trace.grid();
    return String.format(
        Locale.ROOT,
        "read %s as %s, by %s: %d steps of %d s from %s, %.1f %% missing",
        names(),
        unit,
        samples.times(),
        grid.length(),
        grid.stepSeconds(),
        Instant.ofEpochSecond(grid.startEpochSecond()),
        100.0 * trace.missing() / grid.length());
  }

  /** The sum of the series at each point, and the load that their gaps lack. */
  private static final class Sum {
    private final double[] total;
    private final float[] lacking;

    Sum(int points) {
      total = new double[points];
      lacking = new float[points];
      Arrays.fill(total, Double.NaN);
    }

    /** Adds a series: its rates with their points, which ascend. */
    void add(int[] points, double[] rates) {
      int first = -1;
      int last = -1;
      int known = 0;
      double atFirst = 0;
      double atLast = 0;
      for (int from = 0, to = 0; from < points.length; from = to) {
        while (to < points.length && points[to] == points[from]) {
          to++;
        }
        double mean =
            Arrays.stream(rates, from, to).filter(Double::isFinite).average().orElse(Double.NaN);
        if (!Double.isNaN(mean)) {
          int point = points[from];
          total[point] = Double.isNaN(total[point]) ? mean : total[point] + mean;
          if (known++ == 0) {
            first = point;
            atFirst = mean;
          } else {
            lack(last + 1, point, Math.min(atLast, mean));
          }
          last = point;
          atLast = mean;
        }
      }
      if (known >= THROUGHOUT * total.length) {
        lack(0, first, atFirst);
        lack(last + 1, total.length, atLast);
      }
    }

    private void lack(int from, int to, double rate) {
      for (int point = from; point < to; point++) {
        lacking[point] += (float) rate;
      }
    }

    double[] rates() {
      for (int point = 0; point < total.length; point++) {
        if (lacking[point] > LACKING_SHARE * (total[point] + lacking[point])) {
          total[point] = Double.NaN;
        }
      }
      return total;
    }
  }
}
