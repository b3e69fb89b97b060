package io.productify.optimizer.tools.calibrate;

import static io.productify.optimizer.tools.output.TextTable.four;

import com.google.errorprone.annotations.FormatMethod;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.tools.calibrate.estimate.Calibration;
import io.productify.optimizer.tools.calibrate.estimate.Estimate;
import io.productify.optimizer.tools.calibrate.estimate.LoadLevel;
import io.productify.optimizer.tools.calibrate.estimate.ReplicaLoad;
import io.productify.optimizer.tools.calibrate.estimate.Start;
import io.productify.optimizer.tools.calibrate.estimate.StartupDelay;
import io.productify.optimizer.tools.calibrate.estimate.Startups;
import io.productify.optimizer.tools.calibrate.estimate.SteadyStretches;
import io.productify.optimizer.tools.output.TextTable;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Writes a calibration as text.
 *
 * @param report the calibration
 */
record CalibrationText(CalibrationReport report) {

  private static final int STARTS_SHOWN = 10;

  String text() {
    Calibration calibration = report.calibration();
    Estimate<ReplicaLoad> load = calibration.load();
    Estimate<StartupDelay> delay = calibration.delay();
    return heading(calibration.stretches())
        + levels(calibration.levels())
        + "\n"
        + load.known()
            .map(this::load)
            .orElseGet(() -> notEnough("requests/s and capacity of a replica", load))
        + report.latencyMs().stream().mapToObj(this::withinLatency).collect(Collectors.joining())
        + "\n"
        + delay.known().map(this::delay).orElseGet(() -> notEnough("startup delay", delay))
        + starts(calibration.startups())
        + (report.tellsNothing() ? "" : "\n" + report.policy());
  }

  private String heading(SteadyStretches stretches) {
    TimeGrid grid = report.grid();
    return line(
            "%s, group %s, task %s: %s to %s, %d points of %d s",
            report.target().name(),
            report.target().group(),
            report.target().task().isEmpty() ? "(all)" : report.target().task(),
            Instant.ofEpochSecond(grid.startEpochSecond()),
            Instant.ofEpochSecond(grid.endEpochSecond()),
            grid.length(),
            grid.stepSeconds())
        + line(
            "stretches of %d s: %d used of %d; %d missing or without a replica, %d while the count changed",
            stretches.seconds(),
            stretches.used().size(),
            stretches.all(),
            stretches.missing(),
            stretches.changing());
  }

  private static String levels(List<LoadLevel> levels) {
    TextTable table = new TextTable();
    table.row("", "utilization", "stretches", "requests/s a replica", "response s");
    for (LoadLevel level : levels) {
      table.row(
          "",
          TextTable.percent(level.utilization(), 1),
          level.stretches(),
          four(level.requestsPerSecond()),
          four(level.responseSeconds()));
    }
    return levels.isEmpty() ? "" : "\n" + table;
  }

  private String load(ReplicaLoad load) {
    String knee =
        load.knee().isPresent()
            ? String.format(
                Locale.ROOT,
                ", below the %.0f %% at which responses are slow",
                100 * load.knee().getAsDouble())
            : "";
    return line(
            "requests/s of a replica: %s at %.0f %% utilization%s",
            four(load.requestsPerSecond()), 100 * load.utilization(), knee)
        + line(
            "  line through %d levels: %s + %s * utilization; median error %.1f %%",
            load.levels(),
            four(load.line().intercept()),
            four(load.line().slope()),
            100 * load.typicalError())
        + line(
            "  by quarters of the history: %s",
            load.quarters().stream().map(TextTable::four).collect(Collectors.joining(", ")))
        + line(
            "capacity of a replica: %s demand units = %s requests/s * %s s * %s%s",
            four(report.capacity(load)),
            four(load.requestsPerSecond()),
            four(report.responseSeconds()),
            four(report.requestWeight()),
            load.responseSeconds().isPresent() ? "" : ", the default: none is measured");
  }

  private String withinLatency(double millis) {
    Optional<String> missingBound = report.missingBound();
    String capacity =
        report
            .withinLatency()
            .map(this::rate)
            .orElse(
                missingBound.isPresent()
                    ? "not known"
                    : "not enough: responses were so fast for less than an hour; raise --latency-ms, or check --group and --task");
    return line(
        "requests/s of a replica with 95 %% of the responses within %s ms: %s%s",
        four(millis), capacity, missingBound.map("; "::concat).orElse(""));
  }

  private String rate(LatencyCapacity found) {
    String rate = four(found.requestsPerSecond());
    if (found.isLimit()) {
      return rate;
    }
    if (Double.isFinite(found.ceiling())) {
      return rate + " to " + four(found.ceiling());
    }
    return "at least " + rate + (report.missingBound().isEmpty() ? ", no load was too high" : "");
  }

  private String delay(StartupDelay delay) {
    boolean serving = report.calibration().startups().ready().equals(Optional.of(Usage.SERVING));
    return line(
        "startup delay: median %.0f s, 90th percentile %.0f s, both within %d s, %s",
        delay.medianSeconds(),
        delay.ninetiethSeconds(),
        report.grid().stepSeconds(),
        serving
            ? "until they served requests"
            : "until they ran (the label instance does not identify replicas)");
  }

  private static String starts(Startups startups) {
    List<Start> starts = startups.starts();
    if (starts.isEmpty()) {
      return "";
    }
    return line(
            "  %d scale-ups: %d ready, %d withdrawn, %d with missing data, %d not ready within an hour",
            starts.size(),
            startups.count(Start.Outcome.READY),
            startups.count(Start.Outcome.WITHDRAWN),
            startups.count(Start.Outcome.UNSEEN),
            startups.count(Start.Outcome.NEVER))
        + starts.stream()
            .skip(Math.max(0, starts.size() - STARTS_SHOWN))
            .map(CalibrationText::start)
            .collect(Collectors.joining());
  }

  private static String start(Start start) {
    return line(
        "    %s  %d -> %d  %s",
        Instant.ofEpochSecond(start.epochSecond()),
        start.from(),
        start.to(),
        start.outcome() == Start.Outcome.READY
            ? start.delaySeconds() + " s"
            : start.outcome().name().toLowerCase(Locale.ROOT));
  }

  private static String notEnough(String name, Estimate<?> estimate) {
    return line("%s: not enough: %s", name, estimate.missing())
        + line("  advice: %s", estimate.advice());
  }

  @FormatMethod
  private static String line(String format, Object... values) {
    return String.format(Locale.ROOT, format, values) + "\n";
  }
}
