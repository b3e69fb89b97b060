package io.productify.strategy.plan;

import io.productify.control.Follower;
import io.productify.control.Plan;
import io.productify.control.Reasons;
import io.productify.control.Result;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The plugin's answer to the agent.
 *
 * @param count replicas to run, at least 0; the current count for "no change"
 * @param direction up, down or none, from the current count
 * @param reason one sentence on the cause
 * @param meta facts that Nomad shows with the scaling event
 */
public record Answer(int count, Direction direction, String reason, Map<String, Object> meta) {

  public Answer {
    if (count < 0) {
      throw new IllegalArgumentException("count must be at least 0, was " + count);
    }
    meta = Collections.unmodifiableMap(new TreeMap<>(meta));
  }

  private static final String RAW_COUNT = "raw_count";
  private static final String CORRECTED_BY = "corrected_by";

  /** A new plan, a plan that was kept, or no plan. */
  public enum Source {
    FRESH,
    CACHED,
    FALLBACK
  }

  /** Returns "no change" after a failure. The limits do not apply. */
  public static Answer noChange(int current, String why) {
    Map<String, Object> meta =
        Map.of("source", nameOf(Source.FALLBACK), RAW_COUNT, current, "failure", why);
    return new Answer(current, Direction.NONE, why + ", no change from " + current, meta);
  }

  /** Returns the follower's result for a step of a plan. */
  public static Answer planned(Result result, Plan.Step step, Source source, int current) {
    return of(result, source, current).from(step);
  }

  /** Returns the follower's result without a plan. */
  public static Answer unplanned(Result result, String failure, int current) {
    return of(result, Source.FALLBACK, current).about(Map.of("failure", failure));
  }

  private static Answer of(Result result, Source source, int current) {
    int count = result.count();
    Map<String, Object> meta = new TreeMap<>(Map.of("source", nameOf(source)));
    meta.put(RAW_COUNT, result.wanted());
    for (Result.Correction correction : result.corrections()) {
      meta.merge(CORRECTED_BY, correction.rule().key(), (first, then) -> first + ", " + then);
      correction
          .until()
          .ifPresent(end -> meta.put("stabilization_ends", Follower.roundedUp(end).toString()));
    }
    result.stabilized().ifPresent(held -> meta.put("target", result.wanted()));
    if (count > current) {
      meta.put("pending", count - current);
    }
    // A later step of a plan, or a correction, has another action than the optimizer's first step.
    String cause = Reasons.withoutAction(result.reason());
    String reason =
        cause.equals(result.reason())
            ? cause
            : Reasons.action(current, count, "replica") + ": " + cause;
    return new Answer(count, Direction.between(current, count), reason, meta);
  }

  private Answer from(Plan.Step step) {
    Plan plan = step.plan();
    Plan.Origin origin = plan.origin();
    Map<String, Object> all = new TreeMap<>(meta);
    all.putAll(Map.of("step", step.index() + 1, "steps", plan.desired().size()));
    all.putAll(
        Map.of(
            "engine",
            origin.engine(),
            "decision_id",
            origin.decisionId(),
            "regime",
            origin.regime()));
    all.values().removeIf(""::equals);
    origin.driftScore().ifPresent(drift -> all.put("drift_score", drift));
    if (plan.fallback()) {
      all.put("optimizer_fallback", true);
    }
    String place =
        "plan step "
            + (step.index() + 1)
            + " of "
            + plan.desired().size()
            + (origin.engine().isEmpty() ? "" : " from " + origin.engine())
            + (plan.fallback() ? " (the optimizer's fallback)" : "");
    return new Answer(
        count, direction, origin.reason().isEmpty() ? place + reason : reason + "; " + place, all);
  }

  /** Returns this answer with {@code more} added to its meta. */
  public Answer about(Map<String, Object> more) {
    Map<String, Object> all = new TreeMap<>(meta);
    all.putAll(more);
    return new Answer(count, direction, reason, all);
  }

  /** Returns this answer with a remark after its reason. */
  public Answer noting(String remark) {
    return new Answer(count, direction, reason + "; " + remark, meta);
  }

  /** Returns the settings that changed the count: the stabilizer's key, min, floor or max. */
  public List<String> correctedBy() {
    Object by = meta.get(CORRECTED_BY);
    return by == null ? List.of() : List.of(String.valueOf(by).split(", ", -1));
  }

  /** Returns the number of replicas that the check's max cut off, or zero. */
  public int aboveMax() {
    boolean lowered = correctedBy().contains("max");
    return lowered && meta.get(RAW_COUNT) instanceof Integer raw ? Math.max(0, raw - count) : 0;
  }

  private static String nameOf(Source source) {
    return source.name().toLowerCase(Locale.ROOT);
  }

  /** The direction of a change. */
  public enum Direction {
    DOWN,
    NONE,
    UP;

    /** Returns the direction from {@code current} to {@code count}. */
    public static Direction between(int current, int count) {
      if (count == current) {
        return NONE;
      }
      return count > current ? UP : DOWN;
    }
  }
}
