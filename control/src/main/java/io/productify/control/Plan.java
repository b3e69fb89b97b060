package io.productify.control;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The optimizer's plan: one replica count for each of the next steps.
 *
 * @param desired one count per step, at least one, each 0 to 100000
 * @param stepSeconds length of a step, 1 to 3600 seconds
 * @param noChange whether the count must stay as it is; {@code desired} is then ignored
 * @param fallback whether the chosen engine had no plan in time
 * @param floors absent unless the optimizer has planned, and may scale the workload
 */
public record Plan(
    List<Integer> desired,
    int stepSeconds,
    boolean noChange,
    boolean fallback,
    Optional<Floors> floors,
    Origin origin) {

  public static final int MAX_STEP_SECONDS = 3600;

  /**
   * What the optimizer says of its plan. A text that it leaves out is empty.
   *
   * @param reason all that the count follows from
   * @param shortReason the decision and its one cause
   * @param decisionId key of the decision in the optimizer's log
   * @param regime the load's pattern in one word
   * @param driftScore drift of the forecast since its last fit, 0 for none
   */
  public record Origin(
      String engine,
      String reason,
      String decisionId,
      String regime,
      OptionalDouble driftScore,
      String shortReason) {

    /** Returns the short reason, and then the details if they say more. */
    public String bothReasons() {
      if (shortReason.isEmpty()) {
        return reason;
      }
      return shortReason.endsWith(reason) ? shortReason : shortReason + Reasons.BETWEEN + reason;
    }

    /** Creates an origin with the engine and the reason alone. */
    public Origin(String engine, String reason) {
      this(engine, reason, "", "", OptionalDouble.empty(), "");
    }
  }

  /**
   * One step of a plan.
   *
   * @param index its position, from 0
   */
  public record Step(Plan plan, int index) {

    /** Returns the planned count. */
    public int count() {
      return plan.desired().get(index);
    }
  }

  public Plan {
    desired = List.copyOf(desired);
    if (desired.isEmpty()) {
      throw new IllegalArgumentException("desired must have at least one step, was empty");
    }
    for (int count : desired) {
      if (count < 0 || count > Limits.MAX_COUNT) {
        throw new IllegalArgumentException(
            "desired must be 0 to " + Limits.MAX_COUNT + ", was " + count);
      }
    }
    if (stepSeconds < 1 || stepSeconds > MAX_STEP_SECONDS) {
      throw new IllegalArgumentException(
          "stepSeconds must be 1 to " + MAX_STEP_SECONDS + ", was " + stepSeconds);
    }
  }

  /** Returns this plan for a caller that looks at a workload once in each interval. */
  public Plan firstStepFor(Duration interval) {
    return new Plan(
        desired.subList(0, 1), (int) interval.toSeconds(), noChange, fallback, floors, origin);
  }

  /** Tells whether the optimizer could not plan, and has only repeated the running count. */
  public boolean isBlind() {
    return fallback && floors.isEmpty();
  }

  /** Tells whether reactive rules have stood in for the load, so that the floors bind it too. */
  boolean isWithoutLoad() {
    return floors.filter(Floors::withoutLoad).isPresent();
  }

  /** Tells whether the optimizer leaves the workload to others: it observes, or is switched off. */
  public boolean onlyObserves() {
    return noChange && !fallback && floors.isEmpty();
  }

  /** Returns the step in force at an age, or nothing once the plan has ended. */
  Optional<Step> stepAt(Duration age) {
    long index = age.toSeconds() / stepSeconds;
    return index < desired.size() ? Optional.of(new Step(this, (int) index)) : Optional.empty();
  }
}
