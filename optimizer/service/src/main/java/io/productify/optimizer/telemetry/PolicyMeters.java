package io.productify.optimizer.telemetry;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.ErrorCode;
import io.productify.optimizer.view.Excerpt;
import io.productify.optimizer.view.serving.ServingState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * One series for an application that tells how its policy fares: with its job, its error, or its
 * removal. An application has it even if it has never had a plan. Thread-safe.
 */
final class PolicyMeters {
  private static final int LONGEST_REASON = 300;

  /** Covers the time by which a request was due, if this instance has not seen the last one. */
  private static final int UNKNOWN_DUE_SECONDS = 300;

  private enum Kind {
    DUE(
        "pfy_optimizer_policy_due_timestamp_seconds",
        "time by which the next request must come, Unix seconds; the labels tell the job and the error of the last one"),
    REMOVED(
        "pfy_optimizer_removed_timestamp_seconds",
        "time until which no request is due, because the policy is gone or has another load, Unix seconds");

    private final String metric;
    private final String help;

    Kind(String metric, String help) {
      this.metric = metric;
      this.help = help;
    }
  }

  private record Shown(Kind kind, Tags tags, Gauge gauge, AtomicLong epochSecond) {}

  private final MeterRegistry registry;
  private final Map<List<String>, Shown> shown;

  PolicyMeters(MeterRegistry registry, int applications) {
    this.registry = registry;
    this.shown = BoundedMap.leastRecentlyUsed(applications, old -> registry.remove(old.gauge()));
  }

  /** Shows the newest request. One without a job and an error needs no series. */
  synchronized void asked(ServingState state) {
    DecisionSummary newest = state.newest();
    ScalingTarget target = newest.target();
    if (target.placement().isEmpty() && newest.error().isEmpty()) {
      remove(target.group(), target.app());
      return;
    }
    boolean refused = newest.error().equals(Optional.of(ErrorCode.VALIDATION_FAILED));
    Tags tags =
        Tags.of(
            "policy", target.place(),
            "error", newest.error().map(ErrorCode::label).orElse(""),
            "reason", refused ? Excerpt.of(newest.reason(), LONGEST_REASON) : "");
    show(Kind.DUE, target, tags).set(state.requestDue().getEpochSecond());
  }

  /** Replaces the series by that of a removal, which is no earlier than the request that is due. */
  synchronized void removed(ScalingTarget target, Instant now) {
    long due =
        Optional.ofNullable(shown.get(List.of(target.group(), target.app())))
            .map(before -> before.epochSecond().get())
            .orElse(now.getEpochSecond() + UNKNOWN_DUE_SECONDS);
    show(Kind.REMOVED, target, Tags.empty()).set(due);
  }

  synchronized void remove(String group, String app) {
    Optional.ofNullable(shown.remove(List.of(group, app)))
        .ifPresent(old -> registry.remove(old.gauge()));
  }

  private AtomicLong show(Kind kind, ScalingTarget target, Tags tags) {
    List<String> key = List.of(target.group(), target.app());
    Shown before = shown.get(key);
    if (before != null && before.kind() == kind && before.tags().equals(tags)) {
      return before.epochSecond();
    }
    remove(target.group(), target.app());
    AtomicLong value = new AtomicLong();
    Gauge gauge =
        Gauge.builder(kind.metric, value, AtomicLong::get)
            .description(kind.help)
            .tags(tags.and("app", target.app(), "group", target.group()))
            .register(registry);
    shown.put(key, new Shown(kind, tags, gauge, value));
    return value;
  }
}
