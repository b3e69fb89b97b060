package io.productify.optimizer.tools.calibrate;

import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.tools.Tool;
import io.productify.optimizer.tools.calibrate.estimate.Calibration;
import io.productify.optimizer.tools.calibrate.estimate.TargetLoad;
import io.productify.optimizer.tools.options.PrometheusOptions;
import io.productify.optimizer.tools.options.PrometheusReader;
import io.productify.optimizer.tools.options.TypedDuration;
import io.productify.optimizer.tools.output.Json;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.time.Clock;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Command {@code calibrate}: estimates the capacity and the startup delay of a replica. */
@Command(
    name = "calibrate",
    header = "Estimates what a replica on Nomad serves, and how long it starts.",
    description = {
      "Estimates the capacity and the startup delay of a replica from the history in Prometheus,"
          + " shows the data behind them, and prints a strategy block to paste into a policy. If the"
          + " history is not enough, it prints the reason instead of a guess.",
      "Needs --group, and --load or --app.",
      "Exit code: 0; 1 if the history cannot be read or is not enough for either estimate, 2 if an"
          + " option is wrong."
    })
public final class Calibrate extends Tool {

  @Mixin private final PrometheusOptions prometheus;

  @Option(
      names = "--task",
      paramLabel = "NAME",
      description =
          "Nomad task; default: all with --load or --job, else the name of the application.")
  private @Nullable String task;

  @Option(
      names = "--utilization",
      paramLabel = "SHARE",
      description =
          "Target utilization of a replica: processor used divided by processor allocated.")
  private double utilization = 0.75;

  @Option(
      names = "--slowdown",
      paramLabel = "TIMES",
      description = "Factor by which a slow response takes longer than a usual one.")
  private double slowdown = 1.5;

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

  /** Prints the estimates; returns 1 if there is no history or neither estimate is possible. */
  @Override
  public Integer call() {
    OptimizerConfig config = configuration();
    PrometheusSettings settings = checked(() -> prometheus.settings(config));
    SignalSettings signals = checked(() -> PrometheusWiring.signals(config));
    ScalingTarget target = checked(() -> target(settings));
    TimeGrid grid = checked(() -> prometheus.steps(settings.window().scrapeIntervalSeconds()));
    TargetLoad targetLoad = checked(() -> new TargetLoad(utilization, slowdown));
    double requestWeight = checked(() -> requestWeight(config));
    OptionalDouble millis = checked(this::latencyMillis);
    UsageHistory history;
    LatencyCapacity.Estimate withinLatency = LatencyCapacity.Estimate.NONE;
    try {
      history = PrometheusReader.usage(settings, signals, target, grid);
      if (millis.isPresent()) {
        TimeGrid steps = prometheus.steps(LatencyCapacity.STEP_SECONDS);
        UsageHistory latencies = PrometheusReader.latencies(settings, signals, target, steps);
        require(
            latencies.has(Usage.LATENCY_SECONDS),
            "--latency-ms needs a histogram of response times, and "
                + signals.missingHistogram(target.identity().loadOrDefault()));
        LatencyObjective latency =
            new LatencyObjective(millis.getAsDouble() / 1000, LatencyObjective.DEFAULT_PERCENT);
        withinLatency = LatencyCapacity.of(latencies, 100, Optional.of(latency));
      }
    } catch (IllegalArgumentException e) {
      return failed(e.getMessage());
    }
    CalibrationReport report =
        new CalibrationReport(
            target,
            grid,
            Calibration.of(history, targetLoad),
            requestWeight,
            settings.window().stepSeconds(),
            config.defaultResponseTimeSeconds(),
            millis,
            withinLatency.capacity(),
            withinLatency.missingBound());
    print(json ? Json.text(report.json()) : new CalibrationText(report).text());
    return report.tellsNothing()
        ? failed(
            "the history is not enough to estimate the capacity or the startup delay of a replica")
        : 0;
  }

  private OptionalDouble latencyMillis() {
    require(
        latencyMs == null || (latencyMs > 0 && latencyMs <= 1e6),
        "--latency-ms must be above 0 and at most 1000000, was " + latencyMs);
    return latencyMs == null ? OptionalDouble.empty() : OptionalDouble.of(latencyMs);
  }

  private ScalingTarget target(PrometheusSettings settings) {
    ScalingTarget target = prometheus.target(task == null ? "" : task, settings);
    require(!target.group().isBlank(), "--group must not be empty");
    return target;
  }

  /** Returns the demand units per second of request work that arrives in one second. */
  private static double requestWeight(OptimizerConfig config) {
    double weight = PrometheusWiring.demandModel(config).weightOf(Series.REQUEST_RATE);
    require(
        weight > 0 && weight < Double.POSITIVE_INFINITY,
        "optimizer.weight.request must be above 0 and finite for a capacity, was " + weight);
    return weight;
  }
}
