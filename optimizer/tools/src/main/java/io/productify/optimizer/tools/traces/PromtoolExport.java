package io.productify.optimizer.tools.traces;

import io.productify.optimizer.adapters.file.TextFile;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the output of {@code promtool query range}: the labels of a series, then its values. */
final class PromtoolExport {

  private static final Pattern VALUE = Pattern.compile("(\\S++) @\\[([\\d.]++)]");
  private static final Pattern BEGINNING = Pattern.compile("(?m)=>\\s+\\S+ @\\[");

  private PromtoolExport() {}

  static boolean begins(String head) {
    return BEGINNING.matcher(head).find();
  }

  static Samples read(Path file, Samples samples, TraceOptions options) throws IOException {
    TimeCells times = new TimeCells(options, "");
    NumberCells numbers = new NumberCells('.');
    Samples.Name series = new Samples.Name("{}", List.of());
    int line = 0;
    try (BufferedReader text = TextFile.open(file)) {
      for (String read = text.readLine(); read != null; read = text.readLine()) {
        line++;
        String row = read.strip();
        Matcher value = VALUE.matcher(row);
        if (value.matches()) {
          double second = times.read(value.group(2), line, Double.NaN);
          samples.add(series, second, numbers.read(value.group(1), line), line);
        } else if (row.endsWith("=>")) {
          series = new Samples.Name(row.substring(0, row.length() - 2).strip(), List.of());
        } else if (!row.isEmpty() && !row.startsWith("```")) {
          throw new Mistake("%s is no line of promtool query range", Mistake.quoted(row));
        }
      }
    } catch (Mistake e) {
      throw new Mistake("line %d: %s", line, String.valueOf(e.getMessage()));
    }
    samples.describe("the times of promtool (" + times.zones() + ")", options.columns(), false);
    return samples;
  }
}
