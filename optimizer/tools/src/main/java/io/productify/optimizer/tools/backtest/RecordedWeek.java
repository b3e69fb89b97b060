package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.adapters.recording.Recording;
import io.productify.optimizer.adapters.recording.Summary;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.Tool;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;
import org.apache.commons.math3.util.Precision;
import picocli.CommandLine;

/** The week of a recording, from its first load on. Its policy gives the defaults of a backtest. */
record RecordedWeek(Summary summary, UsageHistory minutes) {
  /** About two days of a week are history. */
  private static final double REPLAYED = 0.7;

  /**
   * A week cannot tell the throughput of a replica, so its peaks are taken for this share of it.
   */
  private static final double PEAK_UTILIZATION = 0.7;

  private static final List<String> OF_EXPORTS =
      List.of("--step-seconds", "--column", "--values", "--zone", "--decimal-mark", "--date-order");

  static RecordedWeek read(Path file) {
    Summary summary = Recording.open(file).summary();
    UsageHistory week = summary.history();
    int first =
        IntStream.range(0, week.has(Usage.REQUEST_RATE) ? week.grid().length() : 0)
            .filter(step -> week.at(Usage.REQUEST_RATE, step) >= 0)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    file + " has no week to play: record again while Prometheus can be read"));
    return new RecordedWeek(summary, week.part(first, week.grid().length()));
  }

  /** A trace dates a step at its beginning. */
  Trace trace() {
    return new Trace(
        minutes.grid().part(-1, minutes.grid().length() - 1), minutes.points(Usage.REQUEST_RATE));
  }

  boolean hasNoise() {
    return summary.unit() == Summary.Unit.REQUESTS
        && (minutes.has(Usage.RESPONSE_SECONDS) || minutes.has(Usage.FAILED_SHARE));
  }

  /** Sets the options that are not typed, and returns them as they would be typed. */
  String setDefaults(CommandLine command) {
    Predicate<String> typed = command.getParseResult()::hasMatchedOption;
    Tool.refuse(command, OF_EXPORTS, "on a recording");
    Tool.require(
        (summary.unit() == Summary.Unit.ITEMS) == typed.test("--max-wait"),
        "--max-wait is needed for the recording of a queue, and for no other");
    Tool.require(
        (summary.unit() == Summary.Unit.CORES) == typed.test("--cpu-request"),
        "--cpu-request is needed for a recording of CPU, and for no other");
    Map<String, Object> defaults = defaults();
    defaults.keySet().removeIf(typed);
    defaults.forEach(
        (option, value) -> command.getCommandSpec().findOption(option).setValue(value));
    return defaults.entrySet().stream()
        .map(each -> (each.getKey() + " " + each.getValue()).replaceAll("[\\[\\]]", "").strip())
        .collect(Collectors.joining(" "));
  }

  private Map<String, Object> defaults() {
    Map<String, Object> defaults =
        new TreeMap<>(Map.of("--replayed", REPLAYED, "--min", summary.limits().min()));
    if (summary.limits().max() > 0) {
      defaults.put("--max", summary.limits().max());
    }
    if (summary.serviceLevel() > 0 || hasNoise()) {
      defaults.put(
          "--service-level",
          List.of(summary.serviceLevel() > 0 ? Double.toString(summary.serviceLevel()) : "99.9"));
    }
    if (hasNoise()) {
      defaults.putAll(Map.of("--replica", ReplicaKind.POOL.label(), "--learn-capacity", ""));
    }
    if (summary.unit() != Summary.Unit.CORES && throughput() > 0) {
      defaults.put("--capacity", throughput());
    }
    return defaults;
  }

  /** Even a single worker serves one request after the other. */
  private double throughput() {
    double peak =
        new Percentile(99)
            .evaluate(
                minutes
                    .with(
                        Usage.REPLICA_RATE,
                        step ->
                            minutes.at(Usage.REQUEST_RATE, step) / minutes.at(Usage.RUNNING, step))
                    .points(Usage.REPLICA_RATE));
    double serial = 1 / new Median().evaluate(minutes.points(Usage.RESPONSE_SECONDS));
    return Precision.round(
        Math.max(peak / PEAK_UTILIZATION, Double.isFinite(serial) ? serial : 0), 3);
  }
}
