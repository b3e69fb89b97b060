package io.productify.optimizer.tools.traces;

import io.productify.optimizer.simulation.service.Trace;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.function.DoubleFunction;
import java.util.function.LongFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.zip.GZIPOutputStream;

/** Saves a trace in one of the ways in which tools and people do, drawn at random. */
record SavedTrace(Trace trace, Random random) {

  @SafeVarargs
  private <T> T any(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  String text() {
    List<Integer> points =
        IntStream.range(0, trace.grid().length()).boxed().collect(Collectors.toList());
    switch (random.nextInt(4)) {
      case 0 -> Collections.reverse(points);
      case 1 -> Collections.shuffle(points, random);
      default -> {}
    }
    return switch (random.nextInt(10)) {
      case 0 ->
          joined(
              points, "[%d,\"%s\"]", "{\"data\":{\"result\":[{\"metric\":{},\"values\":[", "]}]}}");
      case 1 ->
          joined(
                  points,
                  "[%d000.0,%s]",
                  "{\"series\":[{\"metric\":\"hits\",\"pointlist\":[",
                  "]}]}")
              .replace("NaN", "null");
      case 2 -> joined(points, "%2$s @[%1$d]", "{} =>\n", "\n").replace(',', '\n');
      default -> table(points);
    };
  }

  private String joined(List<Integer> points, String point, String before, String after) {
    double[] rates = trace.requestsPerSecond();
    return points.stream()
        .map(i -> point.formatted(trace.grid().epochSecondAt(i), rates[i]))
        .collect(Collectors.joining(",", before, after));
  }

  private String table(List<Integer> points) {
    String separator = any(",", ",", ";", "\t", "|");
    LongFunction<String> time = time();
    DoubleFunction<String> number = number();
    String missing = any("", "NaN", "null", "n/a");
    boolean remarks = random.nextInt(4) == 0;
    boolean header = random.nextInt(5) > 0;
    double[] rates = trace.requestsPerSecond();
    List<List<String>> rows = new ArrayList<>();
    if (header) {
      rows.add(
          List.of(any("Time", "timestamp", "Zeit", "when"), any("value", "shop", "200"), "Note"));
    }
    for (int i : points) {
      String value = Double.isNaN(rates[i]) ? missing : number.apply(rates[i]);
      rows.add(List.of(time.apply(trace.grid().epochSecondAt(i)), value, "checked"));
    }
    boolean swapped = header && random.nextInt(5) == 0;
    boolean quoted = random.nextBoolean();
    String between = separator + any("", "", " ");
    String end = any("\n", "\r\n", "\r");
    StringBuilder text =
        new StringBuilder(any("", "", "Requests of the caf\u00e9" + end + end, "# exported" + end));
    for (List<String> row : rows) {
      List<String> cells = new ArrayList<>(row.subList(0, remarks ? 3 : 2));
      Collections.swap(cells, 0, swapped ? 1 : 0);
      cells.replaceAll(cell -> quoted || cell.contains(separator) ? '"' + cell + '"' : cell);
      text.append(String.join(between, cells)).append(end);
    }
    return text.toString();
  }

  private LongFunction<String> time() {
    if (random.nextInt(3) == 0) {
      String zeros = any("", ".0", "000", "000000", "000000000");
      return second -> second + zeros;
    }
    String pattern =
        any(
            "uuuu-MM-dd'T'HH:mm:ssXXX",
            "uuuu-MM-dd'T'HH:mm:ss.SSSxx",
            "EEE, d MMM uuuu HH:mm:ss xx",
            "uuuu-MM-dd HH:mm:ss",
            "uuuu/MM/dd HH:mm:ss",
            "dd.MM.uuuu HH:mm:ss",
            "dd/MM/uuuu HH:mm:ss",
            "M/d/uu h:mm:ss a",
            "MMM d, uuuu @ HH:mm:ss.SSS");
    ZoneOffset zone =
        ZoneOffset.ofTotalSeconds(pattern.matches(".*[xX]") ? 1800 * (random.nextInt(40) - 20) : 0);
    DateTimeFormatter form = DateTimeFormatter.ofPattern(pattern, Locale.ROOT).withZone(zone);
    return second -> form.format(Instant.ofEpochSecond(second));
  }

  private DoubleFunction<String> number() {
    String form = any("%.2f", "%,.2f", "%.9E");
    String group = any(".", " ", "\u00a0");
    boolean comma = random.nextBoolean();
    return value -> {
      String text = String.format(Locale.ROOT, form, value);
      return comma ? text.replace(',', '_').replace('.', ',').replace("_", group) : text;
    };
  }

  byte[] bytes(String text) throws IOException {
    Charset charset =
        Charset.forName(any("UTF-8", "UTF-8", "UTF-16LE", "UTF-16BE", "windows-1252"));
    boolean marked =
        charset.name().startsWith("UTF")
            && (random.nextBoolean() || !charset.name().equals("UTF-8"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = random.nextInt(4) == 0 ? new GZIPOutputStream(bytes) : bytes) {
      out.write(((marked ? "\uFEFF" : "") + text).getBytes(charset));
    }
    return bytes.toByteArray();
  }
}
