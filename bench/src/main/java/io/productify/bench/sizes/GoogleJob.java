package io.productify.bench.sizes;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.function.LongToDoubleFunction;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/**
 * The CPU and the memory of a job of Google's cluster trace, as multiples of their means. Of its
 * ten days, the first seven fill a history, and the other three the time after it.
 */
record GoogleJob(LongToDoubleFunction cpu, LongToDoubleFunction memory) {

  private static final int STEP_SECONDS = 300;

  /** Reads rows of a job, a second, its CPU and its memory. */
  static List<GoogleJob> read(Path file) throws IOException {
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new GZIPInputStream(Files.newInputStream(file)), StandardCharsets.UTF_8))) {
      return lines
          .lines()
          .skip(1)
          .map(line -> List.of(line.split(",", -1)))
          .collect(Collectors.groupingBy(List::getFirst, TreeMap::new, Collectors.toList()))
          .values()
          .stream()
          .map(rows -> new GoogleJob(column(rows, 2), column(rows, 3)))
          .toList();
    }
  }

  private static LongToDoubleFunction column(List<List<String>> rows, int index) {
    double[] values =
        rows.stream().mapToDouble(row -> Double.parseDouble(row.get(index))).toArray();
    double mean = Arrays.stream(values).average().orElseThrow();
    return second -> {
      long within =
          second < 0
              ? Math.floorMod(second, TrueService.WEEK)
              : TrueService.WEEK + second % (3L * TrueService.DAY);
      int step = (int) (within / STEP_SECONDS);
      double part = (double) (within % STEP_SECONDS) / STEP_SECONDS;
      return ((1 - part) * values[step] + part * values[Math.min(values.length - 1, step + 1)])
          / mean;
    };
  }
}
