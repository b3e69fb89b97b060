package io.productify.optimizer.tools.options;

import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.traces.TraceFile;
import io.productify.optimizer.tools.traces.TraceOptions;
import io.productify.optimizer.tools.traces.TraceOptions.Values;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Help.Visibility;
import picocli.CommandLine.Option;

/** Reads recorded loads from files, with the options that say what a file does not. */
public final class TraceReader {

  private static final String STANDARD_INPUT = "-";

  @Option(
      names = "--step-seconds",
      paramLabel = "S",
      converter = TypedDuration.Seconds.class,
      description = "Seconds between points, 1 to 86400; default: the median of the trace.")
  private @Nullable Integer stepSeconds;

  @Option(
      names = "--column",
      paramLabel = "NAME",
      showDefaultValue = Visibility.NEVER,
      description = "Column or series of the load; repeat it for a sum. Default: the sum of all.")
  private List<String> columns = List.of();

  @Option(
      names = "--values",
      paramLabel = "UNIT",
      description =
          "per-second, per-minute, per-row or counter; default: by the name of the column.")
  private @Nullable String values;

  @Option(names = "--zone", description = "Time zone of the times in a file that have none.")
  private String zone = "UTC";

  @Option(
      names = "--decimal-mark",
      paramLabel = "MARK",
      description = "point or comma, if the file does not show it.")
  private @Nullable String decimalMark;

  @Option(
      names = "--date-order",
      paramLabel = "ORDER",
      description = "dmy or mdy, if the file does not show it.")
  private @Nullable String dateOrder;

  /**
   * Checks the options.
   *
   * @throws IllegalArgumentException if one is wrong
   */
  TraceOptions options() {
    Integer seconds = stepSeconds;
    Tool.requireWithin("--step-seconds", seconds, 1, 86_400);
    return new TraceOptions(
        seconds == null ? OptionalInt.empty() : OptionalInt.of(seconds),
        columns,
        TypedTime.zone("--zone", zone),
        choice(
            "--values",
            values,
            Map.of(
                "per-second", Values.PER_SECOND,
                "per-minute", Values.PER_MINUTE,
                "per-row", Values.PER_ROW,
                "counter", Values.COUNTER)),
        choice("--decimal-mark", decimalMark, Map.of("point", '.', "comma", ',')),
        choice("--date-order", dateOrder, Map.of("dmy", true, "mdy", false)));
  }

  private static <T> Optional<T> choice(String option, @Nullable String given, Map<String, T> all) {
    Tool.require(
        given == null || all.containsKey(given),
        "%s must be one of %s, was %s"
            .formatted(option, String.join(", ", new TreeSet<>(all.keySet())), given));
    return Optional.ofNullable(given).map(all::get);
  }

  /** Returns the seconds between points; empty if they depend on the trace. */
  public OptionalInt stepSeconds() {
    return options().stepSeconds();
  }

  /** Returns the name of a trace in a report. */
  public static String name(Path file) {
    return file.toString().equals(STANDARD_INPUT)
        ? "standard input"
        : String.valueOf(file.getFileName())
            .replaceFirst("(?i)(?<=.)(\\.(csv|tsv|json|txt))?(\\.gz)?$", "");
  }

  /**
   * Reads a file, or for {@code -} the standard input.
   *
   * @param remarks takes one line on how it was read, and one for each doubt
   */
  public Trace read(Path file, Consumer<String> remarks) {
    boolean piped = file.toString().equals(STANDARD_INPUT);
    String name = piped ? name(file) : String.valueOf(file.getFileName());
    TraceFile.Reading reading =
        piped ? TraceFile.read(System.in, name, options()) : new TraceFile(file).read(options());
    remarks.accept(name + ": " + reading.summary());
    reading.warnings().forEach(warning -> remarks.accept("warning: " + name + ": " + warning));
    return reading.trace();
  }
}
