package io.productify.control;

import io.productify.control.Platform.Restore;
import io.productify.control.Result.Correction;
import io.productify.control.Result.Rule;
import io.productify.control.Stabilizer.Stabilization;
import io.productify.control.State.Role;
import io.productify.control.Workload.Condition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * START HERE. Turns a plan, or its absence, into the count of one workload. Every platform runs the
 * same loop, and adds only its reading and writing:
 *
 * <pre>
 *   state = follower.observe(state, workload, now)
 *   if (state.needsPlan(now)) state = state.keeping(the optimizer's plan, now)    // may fail
 *   result = follower.follow(state, workload, failure, now)
 *   state = result.next()
 *   write result.count(); if that is known to have succeeded: state = follower.applied(...)
 * </pre>
 *
 * @param settings all other settings of the workload; only compared, because the stabilizer does
 *     not delay the plan after a change
 */
public record Follower(
    Platform platform, Limits limits, Stabilization stabilization, Object settings) {

  /** Floors lie above a plan, so one late answer or a restart must not raise every workload. */
  private static final Duration FLOOR_PATIENCE = Duration.ofMinutes(1);

  /**
   * Returns the state with which to take over from a follower that stood for a count. A scale-down
   * waits for a whole window from now, unless the settings have changed meanwhile.
   */
  public State resume(int desired, boolean sameSettings, Moment now) {
    return new State(
        Optional.empty(),
        Optional.empty(),
        desired > 0 ? Role.IN_CHARGE : Role.UNKNOWN,
        OptionalInt.of(desired),
        Optional.empty(),
        Optional.of(stabilizer().resume(now.nanos())).filter(any -> sameSettings));
  }

  /**
   * Returns the state after a look at the workload. The optimizer should hear at once of a count
   * that others have changed, of a refused order, and of demand at zero replicas.
   */
  public State observe(State past, Workload workload, Moment now) {
    boolean wakes =
        workload.current() == 0
            && workload.is(Condition.HAS_DEMAND)
            && past.step(now).filter(step -> step.count() == 0).isPresent();
    State state = wakes ? past.outdated() : past;
    if (platform.orders().isEmpty()) {
      boolean changed =
          state.kept().filter(kept -> !kept.replicas().equals(workload.replicas())).isPresent();
      return changed ? state.withoutPlan() : state;
    }
    boolean restores = platform.restore() == Restore.LARGE_FALL && state.role() != Role.OBSERVER;
    State next =
        withOriginOfZero(state, workload)
            .withOrders(
                platform
                    .orders()
                    .filter(timing -> !timing.startupGrace().isZero())
                    .map(timing ->
                        state
                            .orders()
                            .map(old -> old.observe(workload.current(), timing, restores, now))
                            .orElseGet(() -> Orders.first(workload.current(), now))));
    boolean news =
        (next.orderRefused() && !state.orderRefused())
            || (resetFrom(next, workload).isPresent() && resetFrom(state, workload).isEmpty());
    return news ? next.outdated() : next;
  }

  /**
   * Where orders take effect unseen, a fall to zero is the follower's own if it has ordered one.
   */
  private static State withOriginOfZero(State state, Workload workload) {
    return state
        .orders()
        .filter(old -> old.seen().replicas() > 0 && workload.current() == 0)
        .map(old -> state.withDesired(old.lowered().orElse(old.seen()).replicas()))
        .orElse(state);
  }

  /** Returns the rule that leaves the workload alone, whatever the optimizer would say. */
  public Optional<Rule> suspension(State state, Workload workload) {
    if (workload.is(Condition.ROLLING_OUT) && !platform.scalesUpInRollout()) {
      return Optional.of(Rule.ROLLOUT);
    }
    return Optional.of(Rule.ZERO)
        .filter(any -> platform.keepsZero() && isZeroOfOthers(state, workload));
  }

  private static boolean isZeroOfOthers(State state, Workload workload) {
    return workload.current() == 0 && !state.desired().equals(OptionalInt.of(0));
  }

  /** Returns the count to restore, after a fall that the follower has not ordered. */
  public OptionalInt resetFrom(State state, Workload workload) {
    if (platform.orders().isPresent()) {
      return state.orders().flatMap(Orders::reset).stream()
          .mapToInt(Orders.Count::replicas)
          .findAny();
    }
    boolean restores =
        platform.restore() == Restore.EVERY_FALL
            || (platform.restore() == Restore.AFTER_DEPLOY
                && workload.is(Condition.RESET_BY_DEPLOY));
    return state.desired().stream()
        .map(count -> Math.min(count, limits.max()))
        .filter(count -> restores && count > workload.current())
        .findAny();
  }

  /**
   * Returns the count to run.
   *
   * @param failure why the optimizer has given no new plan; used if no plan is in force
   */
  public Result follow(State state, Workload workload, String failure, Moment now) {
    Optional<Rule> suspension = suspension(state, workload);
    if (suspension.isPresent()) {
      State next = suspension.get() == Rule.ZERO ? state.released() : state;
      return new Result(workload.current(), failure, List.of(), next.unplanned(now));
    }
    State seen = state.at(workload.replicas());
    Optional<Plan.Step> step = seen.step(now);
    if (step.isEmpty()) {
      return blind(held(seen, workload, failure, now), workload, now);
    }
    Plan plan = step.get().plan();
    int count = plan.noChange() ? workload.current() : step.get().count();
    // The optimizer's fallback includes the minimum, and does not know whose zero it raises.
    if (plan.isBlind() && count > 0 && isZeroOfOthers(seen, workload)) {
      return blind(held(seen, workload, "the optimizer has no plan", now), workload, now);
    }
    // These answers repeat the running count, which would cancel the replicas that start.
    if (plan.isBlind() || (plan.origin().engine().equals("hold") && !plan.noChange())) {
      count = Math.max(count, standing(seen, workload));
    }
    Result planned = new Result(count, plan.origin().bothReasons(), List.of(), seen);
    if (plan.isBlind()) {
      return blind(planned, workload, now);
    }
    Result floored = plan.isWithoutLoad() ? floored(planned, workload, now) : planned;
    return plan.noChange() && floored.count() == count
        ? unchanged(planned, now)
        : corrected(floored, workload, now);
  }

  /**
   * Returns the state after a look at a workload whose owner has told the follower not to scale.
   */
  public State standingBy(State state, Workload workload, Moment now) {
    return state.at(workload.replicas()).released().unplanned(now);
  }

  /**
   * Returns the state after a look at a workload that another autoscaler scales. A zero is then no
   * person's decision, so the follower may end it after a takeover.
   */
  public State besideAnother(State state, Workload workload, Moment now) {
    State next = standingBy(state, workload, now);
    return workload.current() == 0 ? next.withDesired(0) : next.withoutDesired();
  }

  /** Returns the state after the platform has taken a count. */
  public State applied(State state, int count, Moment now) {
    State next = state.withDesired(count).at(OptionalInt.of(count));
    return state.step(now).isPresent() ? settled(next, count, now) : next;
  }

  /** Returns the count that stays without news: the current one, an order, or a reset count. */
  private int standing(State state, Workload workload) {
    int ordered = state.order().map(Orders.Count::replicas).orElse(0);
    return Math.max(workload.current(), Math.max(ordered, resetFrom(state, workload).orElse(0)));
  }

  private Result held(State state, Workload workload, String failure, Moment now) {
    int count = standing(state, workload);
    Optional<Orders.Count> order = state.order();
    String action = (count > workload.current() ? "restoring " : "holding ") + count;
    if (order.isPresent()) {
      long seconds = now.since(order.get().nanos()).toSeconds();
      action =
          "holding the %d asked for %d s ago, of which %d run"
              .formatted(count, seconds, workload.running());
    } else if (count == 0 && workload.is(Condition.HAS_DEMAND) && mayStart(state, workload)) {
      count = 1;
      action = "starting 1 for the demand seen";
    }
    return new Result(count, failure + ", " + action, List.of(), state);
  }

  private boolean mayRaise(State state, Workload workload) {
    return !workload.is(Condition.PAUSED)
        && (state.role() == Role.IN_CHARGE
            || (state.role() == Role.UNKNOWN && platform.actsBeforeFirstPlan()));
  }

  /** Without a plan no count falls, so the maximum only caps a rise. */
  private Result blind(Result held, Workload workload, Moment now) {
    State state = held.next();
    boolean staysAtZero = held.count() == 0 && isZeroOfOthers(state, workload);
    int min = mayRaise(state, workload) && !staysAtZero ? limits.min() : 0;
    int needed =
        mayRaise(state, workload) && !isZeroOfOthers(state, workload) ? workload.needed() : 0;
    Result result =
        floored(held.atLeast(min, Rule.MIN, "raised to min "), workload, now)
            .atLeast(needed, Rule.LOAD, "raised for the load to ")
            .atMost(Math.max(limits.max(), workload.current()), Rule.MAX, "capped by max at ");
    State next = state.unplanned(now);
    if (state.desired().isPresent() && workload.current() > 0) {
      next =
          standingFor(next, result.count(), Math.max(min, floor(state, workload, now)), workload);
    }
    return answered(result.with(next), now);
  }

  private Result floored(Result result, Workload workload, Moment now) {
    int floor = floor(result.next(), workload, now);
    return result.atLeast(floor, Rule.FLOOR, "raised to this time of day's floor of ");
  }

  private int floor(State state, Workload workload, Moment now) {
    return mayRaise(state, workload) && !isZeroOfOthers(state, workload)
        ? state.floor(FLOOR_PATIENCE, now)
        : 0;
  }

  /** Demand ends no zero that others were seen to set. If it was a crash, the platform ends it. */
  private boolean mayStart(State state, Workload workload) {
    return mayRaise(state, workload) && state.desired().orElse(0) == 0;
  }

  /** "No change" keeps whatever runs, even outside the limits. */
  private Result unchanged(Result result, Moment now) {
    State settled = settled(result.next(), result.count(), now);
    State state = result.count() > 0 ? settled.withDesired(result.count()) : settled;
    State next = state.role() == Role.OBSERVER ? state.released() : state;
    return result.with(next.withOrders(next.orders().map(Orders::unanswered)));
  }

  private Result corrected(Result planned, Workload workload, Moment now) {
    Result result =
        stabilized(planned, workload, now)
            .atLeast(limits.min(), Rule.MIN, "raised to min ")
            .atMost(limits.max(), Rule.MAX, "lowered to max ");
    if (workload.is(Condition.ROLLING_OUT)) {
      result = result.atLeast(workload.current(), Rule.ROLLOUT, "the rollout holds ");
    }
    State next = standingFor(result.next(), result.count(), planned.count(), workload);
    return answered(result.with(next), now);
  }

  private Result stabilized(Result planned, Workload workload, Moment now) {
    State state = planned.next();
    Stabilizer.Verdict verdict =
        stabilizer()
            .observe(
                state.stabilizer().filter(any -> !workload.is(Condition.RESET_BY_DEPLOY)),
                planned.count(),
                workload.current(),
                now.nanos());
    Result observed = planned.with(state.withStabilizer(Optional.of(verdict.state())));
    int standing = standing(state, workload);
    return verdict
        .hold()
        .map(hold -> observed.corrected(heldAt(standing, planned.count(), hold, now)))
        .orElse(observed);
  }

  private static Correction heldAt(int standing, int wanted, Stabilizer.Hold hold, Moment now) {
    Optional<Instant> until = hold.ends().map(wait -> now.time().plus(wait));
    String why =
        until
            .map(end -> "until " + roundedUp(end) + ", then " + wanted)
            .orElse(wanted + " is within " + hold.rule().key());
    return new Correction(hold.rule(), standing, "held at " + standing + " (" + why + ")", until);
  }

  /** Returns a time in full seconds, so that the same end reads the same in each message. */
  public static Instant roundedUp(Instant time) {
    return time.plusNanos(999_999_999).truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * A lower count is the follower's own at once, and a higher one when it is applied. Replicas that
   * others have added beyond the needed ones are no part of it.
   */
  private static State standingFor(State state, int count, int needed, Workload workload) {
    return count > workload.current()
        ? state
        : state.withDesired(Math.min(count, Math.max(state.desired().orElse(count), needed)));
  }

  private State settled(State state, int count, Moment now) {
    Stabilizer.Verdict verdict =
        stabilizer().observe(state.stabilizer(), count, count, now.nanos());
    return state.withStabilizer(Optional.of(verdict.state()));
  }

  private static Result answered(Result result, Moment now) {
    State state = result.next();
    return result.with(
        state.withOrders(state.orders().map(old -> old.answered(result.count(), now))));
  }

  private Stabilizer stabilizer() {
    return new Stabilizer(stabilization, this);
  }
}
