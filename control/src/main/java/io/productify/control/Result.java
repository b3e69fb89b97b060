package io.productify.control;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The follower's answer.
 *
 * @param wanted the count before any correction
 * @param cause the optimizer's reason, or why there is no plan
 * @param corrections the rules that changed the count, in their order
 * @param next the state for the next look at the workload
 */
public record Result(int wanted, String cause, List<Correction> corrections, State next) {

  /** A rule that can change a count. */
  public enum Rule {
    SCALE_UP_TOLERANCE_PERCENT,
    SCALE_DOWN_TOLERANCE_PERCENT,
    SCALE_UP_STABILIZATION,
    SCALE_DOWN_STABILIZATION,
    ROLLOUT,
    ZERO,
    FLOOR,
    LOAD,
    MIN,
    MAX;

    /** Returns its name in messages and metrics; that of its setting, if it has one. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Tells whether it belongs to the stabilizer. */
    public boolean stabilizes() {
      return name().startsWith("SCALE_");
    }
  }

  /**
   * A change of the count by a rule.
   *
   * @param count the count after it
   * @param until the end of the stabilization window that holds the count
   */
  public record Correction(Rule rule, int count, String remark, Optional<Instant> until) {

    Correction(Rule rule, int count, String remark) {
      this(rule, count, remark, Optional.empty());
    }
  }

  public Result {
    corrections = List.copyOf(corrections);
  }

  /** Returns the count to run. */
  public int count() {
    return corrections.isEmpty() ? wanted : corrections.getLast().count();
  }

  /** Returns the cause and all corrections in one sentence. */
  public String reason() {
    return cause + remarks();
  }

  /** Returns the reason without the optimizer's details, for a message that states the change. */
  public String briefReason() {
    return Reasons.withoutAction(Reasons.brief(cause)) + remarks();
  }

  private String remarks() {
    return corrections.stream().map(one -> "; " + one.remark()).collect(Collectors.joining());
  }

  public boolean isCorrectedBy(Rule rule) {
    return corrections.stream().anyMatch(one -> one.rule() == rule);
  }

  /** Returns the stabilizer's correction, if it holds the count. */
  public Optional<Correction> stabilized() {
    return corrections.stream().filter(one -> one.rule().stabilizes()).findAny();
  }

  /** Returns the result after a correction; itself if that leaves the count as it is. */
  Result corrected(Correction correction) {
    List<Correction> all = Stream.concat(corrections.stream(), Stream.of(correction)).toList();
    return correction.count() == count() ? this : new Result(wanted, cause, all, next);
  }

  Result atLeast(int lowest, Rule rule, String remark) {
    return corrected(new Correction(rule, Math.max(lowest, count()), remark + lowest));
  }

  Result atMost(int highest, Rule rule, String remark) {
    return corrected(new Correction(rule, Math.min(highest, count()), remark + highest));
  }

  /** Returns this result with another next state. */
  public Result with(State other) {
    return new Result(wanted, cause, corrections, other);
  }
}
