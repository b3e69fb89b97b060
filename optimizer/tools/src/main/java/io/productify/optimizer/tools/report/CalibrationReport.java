package io.productify.optimizer.tools.report;

import static io.productify.optimizer.tools.output.TextTable.four;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.reason.LimitAdvice;
import io.productify.optimizer.tools.output.TextTable;
import io.productify.optimizer.tools.report.survey.Calibration;
import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.view.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@code calibrate}, for the terminal and as JSON.
 *
 * @param withinLatency null without {@code --latency-ms}
 */
record CalibrationReport(String app, Calibration replica, @Nullable WithinLatency withinLatency) {

  /**
   * The rate at which a replica keeps a latency objective.
   *
   * @param capacity null if the history shows none
   * @param missingBound names the bound to add if the buckets cannot tell; else empty
   */
  record WithinLatency(double millis, @Nullable LatencyCapacity capacity, String missingBound) {

    private String line() {
      String rate =
          capacity != null
              ? rate(capacity)
              : missingBound.isEmpty()
                  ? "not known, because responses were so fast for less than an hour"
                  : "not known";
      return "requests/s with 95 %% of the responses within %s ms: %s%s"
          .formatted(four(millis), rate, missingBound.isEmpty() ? "" : "; " + missingBound);
    }

    private String rate(LatencyCapacity found) {
      String rate = four(found.requestsPerSecond());
      if (found.isLimit()) {
        return rate;
      }
      if (Double.isFinite(found.ceiling())) {
        return rate + " to " + four(found.ceiling());
      }
      return "at least " + rate + (missingBound.isEmpty() ? ", no load was too high" : "");
    }
  }

  boolean tellsNothing() {
    return replica.served() == null
        && replica.estimate() == null
        && replica.startupSeconds() == null
        && (withinLatency == null || withinLatency.capacity() == null);
  }

  String text() {
    List<String> lines = new ArrayList<>();
    lines.add("replicas of %s: %s".formatted(app, replica.replicas()));
    if (replica.days() > 0) {
      lines.add("measured: %s days with data".formatted(TextTable.decimal(replica.days(), 1)));
      lines.add("served well by a replica: " + served());
      lines.add("estimate for a replica: " + estimate());
      lines.add("startup time: " + startup());
    }
    Optional.ofNullable(withinLatency).map(WithinLatency::line).ifPresent(lines::add);
    List<String> policy = policy();
    if (!policy.isEmpty()) {
      lines.addAll(List.of("", "Add to the policy:"));
      policy.forEach(line -> lines.add("  " + line));
    }
    return lines.stream().map(line -> Excerpt.line(line) + "\n").collect(Collectors.joining());
  }

  private String served() {
    LatencyCapacity served = replica.served();
    if (served == null) {
      return "not known; it needs an hour of good responses, and a source with errors or response times";
    }
    return "%s %s; %s"
        .formatted(
            four(served.requestsPerSecond()),
            replica.unit().label(),
            served.isLimit() ? "higher rates overloaded it" : "it may serve more");
  }

  private String estimate() {
    return Optional.ofNullable(replica.estimate())
        .map(known ->
            "%s %s, at %s".formatted(four(known.rate()), replica.unit().label(), known.limit()))
        .orElse("none, because " + replica.withheld());
  }

  private String startup() {
    return Optional.ofNullable(replica.startupSeconds())
        .map(startup -> "%d s, %s".formatted(startup.value(), startup.origin()))
        .orElse("not known; it needs three scale-ups, or the start times of pods");
  }

  @JsonProperty
  List<String> policy() {
    Orchestrator orchestrator = replica.platform().orchestrator();
    List<String> lines = new ArrayList<>();
    if (withinLatency != null) {
      lines.add(orchestrator.number("latency_ms", four(withinLatency.millis())));
    }
    if (replica.unit() == LoadUnit.REQUESTS) {
      lines.addAll(limit(orchestrator));
    }
    Optional.ofNullable(replica.startupSeconds())
        .map(startup -> replica.platform().setting("startup_delay", startup.value() + "s"))
        .ifPresent(lines::add);
    return lines;
  }

  /** A stated limit is trusted, so an estimate has the condition under which it holds. */
  private List<String> limit(Orchestrator orchestrator) {
    Optional<Double> measured =
        Stream.concat(
                Stream.ofNullable(replica.served())
                    .filter(LatencyCapacity::isLimit)
                    .map(LatencyCapacity::safeRate),
                Stream.ofNullable(withinLatency == null ? null : withinLatency.capacity())
                    .filter(LatencyCapacity::isLimit)
                    .map(LatencyCapacity::requestsPerSecond))
            .min(Double::compare);
    return measured
        .map(rate -> List.of(LimitAdvice.ofRate(rate).line(orchestrator)))
        .or(() ->
            Optional.ofNullable(replica.estimate())
                .filter(known -> known.rate() > 0)
                .map(known -> LimitAdvice.ofRate(known.rate()))
                .map(advice ->
                    List.of("# Only if " + advice.condition() + ":", advice.line(orchestrator))))
        .orElse(List.of());
  }
}
