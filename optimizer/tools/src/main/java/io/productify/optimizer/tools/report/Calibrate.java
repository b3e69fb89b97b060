package io.productify.optimizer.tools.report;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.options.ApplicationOptions;
import io.productify.optimizer.tools.options.PrometheusOptions;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.tools.report.CalibrationReport.WithinLatency;
import io.productify.optimizer.tools.report.survey.Calibration;
import io.productify.optimizer.tools.report.survey.FleetSurvey;
import io.productify.optimizer.tools.report.survey.ReportOptions;
import io.productify.optimizer.view.advice.Platform;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Clock;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code calibrate}: prints what the report's model finds about one replica. */
@Command(
    name = "calibrate",
    header = "Estimates what a replica serves, and how long it starts.",
    description = {
      "Prints the capacity and the startup time of a replica as optimizer report finds them in"
          + " Prometheus, and the lines to add to a policy. Where the history is not enough, it"
          + " prints the reason instead of a guess.",
      "Needs --load or --app.",
      "Exit code: 0; 1 if the history cannot be read or is not enough for any figure, 2 if an"
          + " option is wrong."
    })
public final class Calibrate extends Tool {

  @Mixin private final PrometheusOptions prometheus;

  @Option(
      names = "--task",
      paramLabel = "NAME",
      description =
          "Nomad task, for --latency-ms; default: all with --load or --job, else the name of the application.")
  private @Nullable String task;

  @Option(
      names = "--utilization",
      paramLabel = "SHARE",
      description = "Share of its CPU request at which a replica is estimated.")
  private double utilization = LimitAdvice.CPU_SHARE;

  @Option(
      names = "--latency-ms",
      converter = TypedDuration.Millis.class,
      paramLabel = "MS",
      description =
          "Estimate the capacity as the highest rate at which 95 %% of the responses take at most this time.")
  private @Nullable Double latencyMs;

  @Option(names = "--json", description = "Print JSON.")
  private boolean json;

  /**
   * @param clock gives the end of the history
   */
  public Calibrate(Clock clock) {
    this.prometheus = new PrometheusOptions(clock);
  }

  @Override
  protected int run() {
    OptimizerConfig config = configuration();
    PrometheusSettings settings = checked(() -> prometheus.settings(config));
    SignalSettings signals = checked(() -> PrometheusWiring.signals(config));
    Platform platform = checked(() -> ApplicationOptions.platform(config));
    ScalingTarget target = checked(() -> prometheus.target(task, settings, () -> platform));
    TimeGrid steps = checked(() -> prometheus.steps(LatencyCapacity.STEP_SECONDS));
    ReportOptions options = checked(() -> options(platform, steps));

    Calibration replica =
        PrometheusReader.ofTheFleet(
            settings,
            PrometheusReader.QUERIES_PER_SECOND,
            fleet -> new FleetSurvey(fleet, options).calibration(target, utilization));
    if (replica.days() == 0) {
      // If there is no such load, this fails and proposes a similar one.
      PrometheusReader.load(settings, target, steps);
    }
    CalibrationReport report =
        new CalibrationReport(
            target.name(),
            replica,
            latencyMs == null
                ? null
                : withinLatency(
                    latencyMs,
                    PrometheusReader.latencies(settings, signals, target, steps),
                    signals.missingHistogram(target.identity().loadOrDefault())));

    print(json ? Json.text(report) : report.text());
    return report.tellsNothing()
        ? failed("the history is not enough for the capacity or the startup time of a replica")
        : 0;
  }

  private ReportOptions options(Platform platform, TimeGrid steps) {
    requirePositive("--utilization", utilization, 1);
    requirePositive("--latency-ms", latencyMs, 1_000_000);
    // A report dates a step at its end.
    return ReportOptions.of(steps.part(1, steps.length() + 1), platform);
  }

  private static WithinLatency withinLatency(
      double millis, UsageHistory latencies, String missingHistogram) {
    require(
        latencies.has(Usage.LATENCY_SECONDS),
        "--latency-ms needs a histogram of response times, and " + missingHistogram);
    LatencyObjective objective =
        new LatencyObjective(millis / 1000, LatencyObjective.DEFAULT_PERCENT);
    LatencyCapacity.Estimate found = LatencyCapacity.of(latencies, 100, Optional.of(objective));
    return new WithinLatency(
        millis, found.capacity().orElse(null), found.missingBound().orElse(""));
  }
}
