package io.productify.optimizer.tools.calibrate;

import static io.productify.optimizer.tools.output.TextTable.four;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.tools.calibrate.estimate.Calibration;
import io.productify.optimizer.tools.calibrate.estimate.Estimate;
import io.productify.optimizer.tools.calibrate.estimate.ReplicaLoad;
import io.productify.optimizer.tools.calibrate.estimate.Start;
import io.productify.optimizer.tools.calibrate.estimate.StartupDelay;
import io.productify.optimizer.tools.calibrate.estimate.Startups;
import io.productify.optimizer.tools.calibrate.estimate.SteadyStretches;
import io.productify.optimizer.view.advice.PolicyBlock;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import org.jspecify.annotations.Nullable;

/**
 * Result of a calibration, with its values for a scaling policy.
 *
 * @param target application that was calibrated
 * @param grid points that were read
 * @param calibration estimates and the data behind them
 * @param requestWeight demand units per second of request work that arrives in one second
 * @param stepSeconds length of a step of the optimizer's plans
 * @param defaultResponseSeconds response time that the optimizer assumes if none is measured
 * @param latencyMs time within which 95 % of the answers must come; empty for any time
 * @param withinLatency capacity of a replica within this time; empty if the history shows none
 * @param missingBound names the bound to add, if the buckets cannot tell whether this time is met
 */
record CalibrationReport(
    ScalingTarget target,
    TimeGrid grid,
    Calibration calibration,
    double requestWeight,
    int stepSeconds,
    double defaultResponseSeconds,
    OptionalDouble latencyMs,
    Optional<LatencyCapacity> withinLatency,
    Optional<String> missingBound) {

  private static final int LONGEST_DELAY_STEPS = 120;

  /** Default of the plugin's {@code startup_grace}. */
  private static final int STANDARD_GRACE_SECONDS = 120;

  private static final int LONGEST_GRACE_SECONDS = 3600;

  /** Tells whether all estimates are missing. */
  boolean tellsNothing() {
    return calibration.load().known().isEmpty()
        && calibration.delay().known().isEmpty()
        && withinLatency.isEmpty();
  }

  /** Returns the response time that the optimizer uses: the measured one, or its default. */
  double responseSeconds() {
    return calibration
        .load()
        .known()
        .map(ReplicaLoad::responseSeconds)
        .orElse(OptionalDouble.empty())
        .orElse(defaultResponseSeconds);
  }

  /**
   * Returns {@code capacity_per_replica}, demand units: requests per second of one replica, times
   * seconds per request, times the weight of a request.
   */
  double capacity(ReplicaLoad load) {
    return load.requestsPerSecond() * responseSeconds() * requestWeight;
  }

  /**
   * Returns {@code startup_delay}: the steps within which nine of ten replicas start, rounded up.
   * At least 1, because scrapes cannot show a shorter delay.
   */
  private int delaySteps(StartupDelay delay) {
    int steps = (int) Math.ceil(delay.ninetiethSeconds() / stepSeconds);
    return Math.min(LONGEST_DELAY_STEPS, Math.max(1, steps));
  }

  /** Returns the strategy block in HCL; it has only the settings that could be estimated. */
  String policy() {
    StringBuilder text = new StringBuilder("strategy \"productify-scaler\" {\n");
    PolicyBlock.keys(target).forEach((key, value) -> setting(text, key, PolicyBlock.quoted(value)));
    text.append("  # min and max: repeat those of the policy\n");
    latencyMs.ifPresent(millis -> setting(text, "latency_ms", four(millis)));
    Optional<ReplicaLoad> byProcessor = calibration.load().known();
    // Below rates in doubt, the proven rate alone would add replicas for them.
    if (withinLatency
        .filter(found -> found.isLimit() || missingBound.isEmpty() || byProcessor.isPresent())
        .isPresent()) {
      double assumed = byProcessor.map(ReplicaLoad::requestsPerSecond).orElse(0.0);
      setting(
          text, "requests_per_second_per_replica", four(withinLatency.get().insteadOf(assumed)));
    } else {
      byProcessor.ifPresent(load -> capacity(text, load));
    }
    calibration.delay().known().ifPresent(delay -> delay(text, delay));
    return text.append("}\n").toString();
  }

  private void capacity(StringBuilder text, ReplicaLoad load) {
    text.append(
        String.format(
            Locale.ROOT,
            "  # %s requests/s a replica at %.0f %% of its processor, %s s a request\n",
            four(load.requestsPerSecond()),
            100 * load.utilization(),
            four(responseSeconds())));
    setting(text, "requests_per_second_per_replica", four(load.requestsPerSecond()));
  }

  private void delay(StringBuilder text, StartupDelay delay) {
    double seconds = delay.ninetiethSeconds();
    text.append(
        String.format(
            Locale.ROOT,
            "  # steps of %d s: 9 of 10 starts took at most %.0f s\n",
            stepSeconds,
            seconds));
    setting(text, "override_startup_delay", String.valueOf(delaySteps(delay)));
    int grace = (int) Math.min(LONGEST_GRACE_SECONDS, 30 * Math.ceil(1.5 * seconds / 30));
    if (grace > STANDARD_GRACE_SECONDS) {
      setting(text, "startup_grace", PolicyBlock.quoted(grace + "s"));
    }
  }

  private static void setting(StringBuilder text, String key, String value) {
    text.append("  %s = %s\n".formatted(key, value));
  }

  /** Returns the document that {@code calibrate --json} prints. */
  Map<String, @Nullable Object> json() {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("app", target.name());
    json.put("group", target.group());
    json.put("task", target.task());
    json.put("from", time(grid.startEpochSecond()));
    json.put("to", time(grid.endEpochSecond()));
    json.put("step_seconds", grid.stepSeconds());
    json.put("stretches", stretches(calibration.stretches()));
    json.put("levels", calibration.levels());
    json.put("replica", replica());
    latencyMs.ifPresent(millis -> json.put("within_latency", withinLatency.orElse(null)));
    missingBound.ifPresent(text -> json.put("missing_bound", text));
    json.put("startup", startup());
    json.put("policy", tellsNothing() ? null : policy());
    return json;
  }

  private static String time(long epochSecond) {
    return Instant.ofEpochSecond(epochSecond).toString();
  }

  private static Map<String, @Nullable Object> stretches(SteadyStretches stretches) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("seconds", stretches.seconds());
    json.put("all", stretches.all());
    json.put("used", stretches.used().size());
    json.put("missing", stretches.missing());
    json.put("changing", stretches.changing());
    return json;
  }

  private Map<String, @Nullable Object> replica() {
    Map<String, @Nullable Object> json = notEnough(calibration.load());
    calibration
        .load()
        .known()
        .ifPresent(load -> {
          json.put("requests_per_second", load.requestsPerSecond());
          json.put("capacity_per_replica", capacity(load));
          json.put("utilization", load.utilization());
          json.put("slow_from_utilization", load.knee().orElse(Double.NaN));
          json.put("response_seconds", responseSeconds());
          json.put("response_measured", load.responseSeconds().isPresent());
          json.put("request_weight", requestWeight);
          json.put("line_intercept", load.line().intercept());
          json.put("line_slope", load.line().slope());
          json.put("line_levels", load.levels());
          json.put("typical_error", load.typicalError());
          json.put("by_quarters", load.quarters());
        });
    return json;
  }

  private Map<String, @Nullable Object> startup() {
    Map<String, @Nullable Object> json = notEnough(calibration.delay());
    calibration
        .delay()
        .known()
        .ifPresent(delay -> {
          json.put("median_seconds", delay.medianSeconds());
          json.put("ninetieth_percentile_seconds", delay.ninetiethSeconds());
          json.put("startup_delay_steps", delaySteps(delay));
        });
    Startups startups = calibration.startups();
    json.put("resolution_seconds", grid.stepSeconds());
    json.put("until", startups.ready().map(Usage::label).orElse(null));
    json.put("starts", startups.starts().stream().map(CalibrationReport::start).toList());
    return json;
  }

  private static Map<String, @Nullable Object> start(Start start) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    json.put("at", time(start.epochSecond()));
    json.put("from", start.from());
    json.put("to", start.to());
    json.put("outcome", start.outcome().name().toLowerCase(Locale.ROOT));
    if (start.outcome() == Start.Outcome.READY) {
      json.put("delay_seconds", start.delaySeconds());
    }
    return json;
  }

  private static Map<String, @Nullable Object> notEnough(Estimate<?> estimate) {
    Map<String, @Nullable Object> json = new LinkedHashMap<>();
    if (estimate.known().isEmpty()) {
      json.put("not_enough", estimate.missing());
      json.put("mend", estimate.advice());
    }
    return json;
  }
}
