package io.productify.strategy.plan;

import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.plan.Histories.Asked;
import io.productify.strategy.plan.StepPlan.PlanStep;
import io.productify.strategy.stabilizer.Stabilizer;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * A replica count before the check's min and max are applied, with its reason.
 *
 * @param source the count's source
 * @param count the count, at least 0
 * @param reason one sentence for the agent
 * @param details entries for the answer's meta
 */
public record Proposal(Source source, int count, String reason, Map<String, Object> details) {

  /** Meta key: the settings that changed the count. */
  static final String CORRECTED_BY = "corrected_by";

  /** Meta key: the count before any change. */
  static final String RAW_COUNT = "raw_count";

  /** A new plan, a plan that was kept, or no plan. */
  public enum Source {
    FRESH,
    CACHED,
    FALLBACK
  }

  /** The result of the search for a plan. */
  public sealed interface Candidate {

    /**
     * A plan covers this moment.
     *
     * @param source whether the plan is new or was kept
     * @param step the step in force
     */
    record Planned(Source source, PlanStep step) implements Candidate {}

    /**
     * No plan covers this moment.
     *
     * @param failure the cause, in plain words
     */
    record Unplanned(String failure) implements Candidate {}
  }

  public Proposal {
    if (count < 0) {
      throw new IllegalArgumentException("count must be at least 0, was " + count);
    }
    details = Map.copyOf(details);
  }

  /** Returns the proposal of a plan's step. */
  public static Proposal ofStep(Source source, PlanStep step) {
    StepPlan plan = step.plan();
    Map<String, Object> details = new LinkedHashMap<>();
    details.put(RAW_COUNT, step.count());
    details.put("step", step.number());
    details.put("steps", plan.desired().size());
    putIfKnown(details, "engine", plan.engine());
    putIfKnown(details, "decision_id", plan.decisionId());
    putIfKnown(details, "regime", plan.regime());
    plan.driftScore().ifPresent(drift -> details.put("drift_score", drift));
    if (plan.fallback()) {
      details.put("optimizer_fallback", true);
    }
    String engine = plan.engine().isEmpty() ? "" : " from " + plan.engine();
    String fallback = plan.fallback() ? " (the optimizer's fallback)" : "";
    String why = plan.reason().isEmpty() ? "" : ": " + plan.reason();
    String place = "plan step " + step.number() + " of " + plan.desired().size();
    return new Proposal(source, step.count(), place + engine + fallback + why, details);
  }

  /**
   * Returns the count to run without a plan: the current one, or one replica if there is demand and
   * none runs; never less than an incomplete scale-up asked for. The optimizer has the same rule,
   * and {@code docs/contract/fallback-cases.json} tests both.
   */
  public static int fallbackCount(Situation situation, Optional<Asked> onItsWay) {
    int running = situation.running();
    int held = situation.demandPresent() && running == 0 ? 1 : running;
    return Math.max(held, onItsWay.map(Asked::count).orElse(0));
  }

  /** Returns the proposal without a plan, after {@code failure}. */
  public static Proposal ofFallback(Situation situation, Optional<Asked> onItsWay, String failure) {
    int count = fallbackCount(situation, onItsWay);
    String action =
        count == situation.running() ? "holding " + count : "starting 1 for the demand seen";
    if (onItsWay.isPresent() && onItsWay.get().count() == count) {
      long seconds = situation.now().since(onItsWay.get().sinceNanos()).toSeconds();
      action =
          "holding the %d asked for %d s ago, of which %d run"
              .formatted(count, seconds, situation.running());
    }
    return new Proposal(
        Source.FALLBACK,
        count,
        failure + ", " + action,
        Map.of(RAW_COUNT, count, "failure", failure));
  }

  /** Returns this proposal with its count held at {@code standing}. */
  Proposal heldAt(int standing, Stabilizer.Hold hold, Instant now) {
    Map<String, Object> held = new LinkedHashMap<>(details);
    held.put(CORRECTED_BY, hold.key());
    held.put("target", count);
    Optional<Instant> ends = hold.ends().map(wait -> roundedUp(now.plus(wait)));
    ends.ifPresent(end -> held.put("stabilization_ends", end.toString()));
    String why =
        ends.map(end -> "until " + end + ", then " + count)
            .orElse(count + " is within " + hold.key());
    return new Proposal(
        source, standing, reason + "; held at " + standing + " (" + why + ")", held);
  }

  // Full seconds, so that the same end does not differ between two evaluations.
  private static Instant roundedUp(Instant end) {
    Instant second = end.truncatedTo(ChronoUnit.SECONDS);
    return second.equals(end) ? end : second.plusSeconds(1);
  }

  private static void putIfKnown(Map<String, Object> details, String key, String value) {
    if (!value.isEmpty()) {
      details.put(key, value);
    }
  }
}
