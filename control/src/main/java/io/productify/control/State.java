package io.productify.control;

import java.time.Duration;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The follower's memory of one workload.
 *
 * @param kept the newest plan, until it is dropped
 * @param floors the newest that a plan has carried
 * @param role what the newest plan says of who scales the workload
 * @param desired the count that the follower stands for, without replicas that others have added
 * @param orders present if the platform does not answer an order
 * @param stabilizer absent before the first plan
 */
public record State(
    Optional<KeptPlan> kept,
    Optional<KeptFloors> floors,
    Role role,
    OptionalInt desired,
    Optional<Orders> orders,
    Optional<Stabilizer.State> stabilizer) {

  /** The state of a workload that is seen for the first time. */
  public static final State NONE =
      new State(
          Optional.empty(),
          Optional.empty(),
          Role.UNKNOWN,
          OptionalInt.empty(),
          Optional.empty(),
          Optional.empty());

  /** Whether the follower scales the workload. */
  public enum Role {
    UNKNOWN,
    IN_CHARGE,
    OBSERVER
  }

  /**
   * A plan, and when its first step began.
   *
   * @param replicas the count that the follower has last seen or set under this plan
   * @param outdated whether a new plan is needed; this one stays in force until that arrives
   */
  public record KeptPlan(Plan plan, long sinceNanos, OptionalInt replicas, boolean outdated) {}

  /**
   * Floors, and the end of the last plan that followed the load.
   *
   * @param blindSinceNanos on the monotonic clock; it may lie ahead
   */
  public record KeptFloors(Floors floors, long blindSinceNanos) {}

  /** Returns the state with a plan whose first step begins now. */
  public State keeping(Plan plan, Moment now) {
    Role told = plan.onlyObserves() ? Role.OBSERVER : Role.IN_CHARGE;
    return new State(
        Optional.of(new KeptPlan(plan, now.nanos(), OptionalInt.empty(), false)),
        plan.floors().map(newer -> new KeptFloors(newer, blindSince(plan, now))).or(() -> floors),
        plan.isBlind() ? role : told,
        desired,
        orders,
        stabilizer);
  }

  private long blindSince(Plan plan, Moment now) {
    if (plan.isWithoutLoad()) {
      return floors.map(KeptFloors::blindSinceNanos).orElse(now.nanos());
    }
    return now.nanos()
        + Duration.ofSeconds(plan.stepSeconds()).multipliedBy(plan.desired().size()).toNanos();
  }

  /** Returns the floor of this moment, if no plan has followed the load for the patience. */
  int floor(Duration patience, Moment now) {
    return floors
        .filter(kept -> now.since(kept.blindSinceNanos()).compareTo(patience) >= 0)
        .map(kept -> kept.floors().at(now.time()))
        .orElse(0);
  }

  public State withoutPlan() {
    return withKept(Optional.empty());
  }

  /** Returns the step in force; empty if no plan covers this moment. */
  public Optional<Plan.Step> step(Moment now) {
    return kept.flatMap(newest -> newest.plan().stepAt(planAge(now)));
  }

  /** Tells whether the optimizer must be asked. */
  public boolean needsPlan(Moment now) {
    return step(now).isEmpty() || kept.filter(KeptPlan::outdated).isPresent();
  }

  /** Returns the age of the kept plan; zero if there is none. */
  public Duration planAge(Moment now) {
    return kept.map(newest -> now.since(newest.sinceNanos())).orElse(Duration.ZERO);
  }

  /** Tells whether the platform starts no replica for the last scale-up. */
  public boolean orderRefused() {
    return orders.filter(Orders::refused).isPresent();
  }

  /**
   * Returns the number of ordered replicas that do not run yet, and that the platform hides. Those
   * that a reset took are not on their way.
   */
  public int pending(int running) {
    return order()
        .filter(any -> orders.flatMap(Orders::reset).isEmpty())
        .map(order -> Math.max(0, order.replicas() - running))
        .orElse(0);
  }

  Optional<Orders.Count> order() {
    return orders.flatMap(Orders::pending);
  }

  /** Returns the state after a look at the workload without a plan, which delays a scale-down. */
  public State unplanned(Moment now) {
    return withStabilizer(stabilizer.map(known -> known.unplanned(now.nanos())));
  }

  /** Returns the state once the count is in other hands. The follower's own zero stays its own. */
  public State released() {
    OptionalInt zero = desired.stream().filter(count -> count == 0).findAny();
    return new State(kept, floors, Role.OBSERVER, zero, orders, stabilizer);
  }

  /** Returns the state once it is known, without a plan, that the follower scales the workload. */
  public State inCharge() {
    return new State(kept, floors, Role.IN_CHARGE, desired, orders, stabilizer);
  }

  /** Returns the state after the end of a deployment, which has refused all orders. */
  public State unblocked(Moment now) {
    return withOrders(orders.map(old -> old.unblocked(now)));
  }

  /** Returns the state in which the kept plan holds only until a new one arrives. */
  public State outdated() {
    return withKept(kept.map(old -> new KeptPlan(old.plan, old.sinceNanos, old.replicas, true)));
  }

  /** Returns the state in which the kept plan is one for a count. */
  State at(OptionalInt replicas) {
    return withKept(
        kept.map(old -> new KeptPlan(old.plan, old.sinceNanos, replicas, old.outdated)));
  }

  private State withKept(Optional<KeptPlan> other) {
    return new State(other, floors, role, desired, orders, stabilizer);
  }

  State withDesired(int count) {
    return new State(kept, floors, role, OptionalInt.of(count), orders, stabilizer);
  }

  State withoutDesired() {
    return new State(kept, floors, role, OptionalInt.empty(), orders, stabilizer);
  }

  State withOrders(Optional<Orders> other) {
    return new State(kept, floors, role, desired, other, stabilizer);
  }

  State withStabilizer(Optional<Stabilizer.State> other) {
    return new State(kept, floors, role, desired, orders, other);
  }
}
