package io.productify.control;

import io.productify.control.Result.Rule;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Holds the count while a plan changes only a little or only for a short time. A change within the
 * tolerance is ignored. A larger change is followed after the plan was above (or below) the running
 * count for the whole window; the count then goes straight to the newest plan.
 *
 * <p>The first plan, a plan while nothing runs, and the first plan after a change of the rules are
 * followed at once. The same direction stays free until a plan equals the running count, because a
 * cooldown, a rollout or a conflict may have kept the first answer from being applied.
 */
public final class Stabilizer {

  /**
   * The settings of the stabilizer.
   *
   * @param up for a plan above the running count
   * @param down for a plan below the running count
   */
  public record Stabilization(Side up, Side down) {

    /** Every change is followed at once. */
    public static final Stabilization OFF = new Stabilization(Side.OFF, Side.OFF);
  }

  /**
   * The settings of one direction.
   *
   * @param tolerancePercent changes up to this share of the running count are ignored, 0 to 100
   * @param window time that the plan must stay on this side without a break, at least 0
   */
  public record Side(int tolerancePercent, Duration window) {

    /** Follows at once. */
    public static final Side OFF = new Side(0, Duration.ZERO);

    public Side {
      if (tolerancePercent < 0 || tolerancePercent > 100) {
        throw new IllegalArgumentException(
            "tolerancePercent must be 0 to 100, was " + tolerancePercent);
      }
      if (window.isNegative()) {
        throw new IllegalArgumentException("window must be at least 0 s, was " + window);
      }
    }
  }

  /** The shortest wait that a message names. */
  private static final Duration MIN_WAIT = Duration.ofSeconds(1);

  /**
   * The stabilizer's memory between two evaluations. Times are of the monotonic clock.
   *
   * @param rules the settings of the last evaluation; only compared
   * @param lastAtOrAbove last time that the plan was at or above the running count; absent if never
   * @param lastAtOrBelow last time that the plan was at or below the running count; absent if never
   */
  public record State(Object rules, OptionalLong lastAtOrAbove, OptionalLong lastAtOrBelow) {

    /** Returns the memory after an evaluation without a plan, which delays a scale-down. */
    State unplanned(long nanos) {
      return new State(rules, OptionalLong.of(nanos), lastAtOrBelow);
    }
  }

  /**
   * The stabilizer's decision.
   *
   * @param hold the cause if the count is held
   * @param state the memory for the next evaluation
   */
  record Verdict(Optional<Hold> hold, State state) {}

  /**
   * The cause of a held count.
   *
   * @param ends remaining time if the plan stays the same; absent if the tolerance holds the count
   */
  record Hold(Rule rule, Optional<Duration> ends) {}

  private final Stabilization stabilization;
  private final Object rules;

  /**
   * Creates a stabilizer that begins anew when the rules change, which include its own settings.
   */
  Stabilizer(Stabilization stabilization, Object rules) {
    this.stabilization = stabilization;
    this.rules = rules;
  }

  /** Returns a memory in which a scale-down waits for its whole window, and a scale-up for none. */
  State resume(long nanos) {
    long longAgo = nanos - stabilization.up().window().toNanos();
    return new State(rules, OptionalLong.of(nanos), OptionalLong.of(longAgo));
  }

  /** Decides whether the count follows a plan of {@code raw} replicas now. */
  Verdict observe(Optional<State> before, int raw, int running, long nanos) {
    OptionalLong now = OptionalLong.of(nanos);
    Optional<State> known = before.filter(state -> running > 0 && state.rules().equals(rules));
    State state =
        new State(
            rules,
            raw >= running ? now : known.map(State::lastAtOrAbove).orElse(OptionalLong.empty()),
            raw <= running ? now : known.map(State::lastAtOrBelow).orElse(OptionalLong.empty()));
    return new Verdict(known.flatMap(_ -> hold(raw, running, state, nanos)), state);
  }

  private Optional<Hold> hold(int raw, int running, State state, long nanos) {
    boolean up = raw > running;
    OptionalLong lastOnTheOtherSide = up ? state.lastAtOrBelow() : state.lastAtOrAbove();
    if (raw == running || lastOnTheOtherSide.isEmpty()) {
      return Optional.empty();
    }
    Side side = up ? stabilization.up() : stabilization.down();
    // Compares raw / running with 1 +- tolerance, in whole numbers.
    long edge = (up ? 100L + side.tolerancePercent() : 100L - side.tolerancePercent()) * running;
    if (up ? 100L * raw <= edge : 100L * raw >= edge) {
      Rule tolerance = up ? Rule.SCALE_UP_TOLERANCE_PERCENT : Rule.SCALE_DOWN_TOLERANCE_PERCENT;
      return Optional.of(new Hold(tolerance, Optional.empty()));
    }
    Rule window = up ? Rule.SCALE_UP_STABILIZATION : Rule.SCALE_DOWN_STABILIZATION;
    Duration age = Duration.ofNanos(Math.max(0, nanos - lastOnTheOtherSide.getAsLong()));
    return age.compareTo(side.window()) < 0
        ? Optional.of(new Hold(window, Optional.of(wait(side.window(), age))))
        : Optional.empty();
  }

  // Whole milliseconds. A wait of zero becomes a second, so that its end lies in the future.
  private static Duration wait(Duration window, Duration age) {
    Duration wait = Duration.ofMillis(window.minus(age).toMillis());
    return wait.isZero() ? MIN_WAIT : wait;
  }
}
