package io.productify.control;

import java.util.EnumSet;
import java.util.OptionalInt;
import java.util.Set;

/**
 * A workload as its platform shows it.
 *
 * @param running replicas that run, at least 0
 * @param replicas the count that it is set to; empty if the platform does not show it
 * @param needed the replicas that its load needs by the capacity of the last plan; 0 if that is not
 *     known
 */
public record Workload(int running, OptionalInt replicas, Set<Condition> conditions, int needed) {

  /** A fact about a workload. */
  public enum Condition {
    /** There is demand for it. */
    HAS_DEMAND,
    /** A deploy has lowered its count. */
    RESET_BY_DEPLOY,
    /** Its replicas are being replaced or moved. */
    ROLLING_OUT,
    /** Its owner has paused it, or switched its scaling off. */
    PAUSED
  }

  public Workload {
    conditions = Set.copyOf(conditions);
    if (running < 0) {
      throw new IllegalArgumentException("running must be at least 0, was " + running);
    }
  }

  /** Returns a workload of which only the running replicas are known. */
  public static Workload running(int running) {
    return new Workload(running, OptionalInt.empty(), Set.of(), 0);
  }

  /** Returns a workload that is set to a count. */
  public static Workload setTo(int replicas, int running) {
    return new Workload(running, OptionalInt.of(replicas), Set.of(), 0);
  }

  /** Returns this workload with a condition, if that holds. */
  public Workload with(Condition condition, boolean holds) {
    Set<Condition> all = EnumSet.of(condition);
    all.addAll(conditions);
    return holds ? new Workload(running, replicas, all, needed) : this;
  }

  public Workload needing(int count) {
    return new Workload(running, replicas, conditions, count);
  }

  /** Returns the count that stays if nothing is ordered. */
  public int current() {
    return replicas.orElse(running);
  }

  boolean is(Condition condition) {
    return conditions.contains(condition);
  }
}
