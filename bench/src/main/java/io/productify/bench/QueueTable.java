package io.productify.bench;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.replay.QueueReplay;
import io.productify.optimizer.tools.traces.TraceFile;
import io.productify.optimizer.tools.traces.UnreadableTraceException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * Plays the last days of traces as the arrivals of a queue, for 99 % within 30 s, 2 and 10 minutes.
 * Each is scaled so that its 99th percentile fills 20 workers of 10 items/s. There are 1 to 80
 * workers, which start in a minute.
 */
public final class QueueTable {

  private static final double CAPACITY = 10;

  private QueueTable() {}

  /**
   * Prints the table.
   *
   * @param arguments the days to play, the days to leave out at the end, and the files
   */
  public static void main(String[] arguments) throws UnreadableTraceException {
    List<QueueReplay> replays = new ArrayList<>();
    for (String file : List.of(arguments).subList(2, arguments.length)) {
      PlayedTrace played =
          read(Path.of(file), Integer.parseInt(arguments[0]), Integer.parseInt(arguments[1]));
      IntStream.of(30, 120, 600)
          .forEach(wait ->
              replays.add(
                  new QueueReplay(
                      played,
                      Map.of(Parameter.SERVICE_LEVEL, 99.0, Parameter.MAX_WAIT, wait),
                      new Limits(1, 80),
                      60)));
    }
    List<QueueReplay.Result> results = replays.parallelStream().map(QueueReplay::run).toList();
    System.out.println(
        "percent in time, and replica-hours\n| trace | wait | optimizer | length | length and rate |");
    for (QueueReplay.Result result : results) {
      System.out.printf(
          "| %s | %d s | %s |%n",
          result.trace(),
          result.maxWaitSeconds(),
          Stream.concat(Stream.of(result.optimizer()), result.rules().stream())
              .map(row ->
                  String.format(
                      Locale.ROOT, "%.2f %%, %.0f", row.inTimePercent(), row.replicaHours()))
              .collect(Collectors.joining(" | ")));
    }
    List<QueueReplay.Result> possible =
        results.stream().filter(result -> result.relativeCost().isPresent()).toList();
    System.out.printf(
        Locale.ROOT,
        "a rule keeps the promise in %d rows, the optimizer in %d of them, with %.3f times the replica-hours in the geometric mean%n",
        possible.size(),
        possible.stream().filter(result -> result.optimizer().kept()).count(),
        StatUtils.geometricMean(
            possible.stream()
                .mapToDouble(result -> result.relativeCost().orElseThrow())
                .toArray()));
  }

  private static PlayedTrace read(Path file, int days, int leftOut)
      throws UnreadableTraceException {
    Trace all = new TraceFile(file).read(OptionalInt.empty());
    int day = 86_400 / all.grid().stepSeconds();
    int end = all.grid().length() - leftOut * day;
    double scale = 20 * CAPACITY / new Percentile(99).evaluate(all.requestsPerSecond());
    return new PlayedTrace(
        String.valueOf(file.getFileName()).replaceFirst("_\\d+s\\.csv$", ""),
        new Trace(
            all.grid().part(0, end),
            Arrays.stream(all.requestsPerSecond(), 0, end).map(rate -> scale * rate).toArray()),
        end - days * day,
        CAPACITY);
  }
}
