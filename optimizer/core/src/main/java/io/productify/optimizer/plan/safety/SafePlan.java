package io.productify.optimizer.plan.safety;

import io.productify.control.Floors;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * A plan after the safety rules.
 *
 * @param desired counts to serve, one for each step
 * @param raw the same counts before the safety rules; equal to {@code desired} if no plan was
 *     usable
 * @param plan the engine's plan; empty if the fallback policy answered
 * @param fallback whether the rescue engine or the fallback policy answered
 * @param corrections the changes by safety rules, in the order of the rules
 * @param faults engines that threw an exception
 * @param floors the lowest counts of the next day, for a caller that gets no further plan
 */
public record SafePlan(
    int[] desired,
    int[] raw,
    Optional<Plan> plan,
    boolean fallback,
    List<Correction> corrections,
    List<EngineFault> faults,
    Optional<Floors> floors) {

  /** Creates a plan without floors. */
  public SafePlan(
      int[] desired,
      int[] raw,
      Optional<Plan> plan,
      boolean fallback,
      List<Correction> corrections,
      List<EngineFault> faults) {
    this(desired, raw, plan, fallback, corrections, faults, Optional.empty());
  }

  public SafePlan {
    corrections = List.copyOf(corrections);
    faults = List.copyOf(faults);
  }

  /** Returns counts of the fallback policy. */
  public static SafePlan unplanned(
      int[] desired, List<Correction> corrections, List<EngineFault> faults) {
    return new SafePlan(desired, desired, Optional.empty(), true, corrections, faults);
  }

  /** Returns this plan with one more note; without an engine's plan there are no notes. */
  public SafePlan with(Plan.Note note) {
    return new SafePlan(
        desired,
        raw,
        plan.map(planned -> planned.with(note)),
        fallback,
        corrections,
        faults,
        floors);
  }

  public SafePlan with(Floors added) {
    return new SafePlan(desired, raw, plan, fallback, corrections, faults, Optional.of(added));
  }

  /** Returns this plan with other counts, and the correction that explains them. */
  SafePlan corrected(int[] counts, Correction correction) {
    List<Correction> all = new ArrayList<>(corrections);
    all.add(correction);
    return new SafePlan(counts, raw, plan, fallback, all, faults, floors);
  }

  /** Returns the engine's counts for the whole horizon; empty if the fallback policy answered. */
  public int[] wholePlan() {
    return plan.map(Plan::counts).orElseGet(() -> new int[0]);
  }

  /** Returns the engine's notes on its plan. */
  public List<Plan.Note> notes() {
    return plan.map(Plan::notes).orElse(List.of());
  }

  /**
   * A change by a safety rule.
   *
   * @param kind the rule
   * @param reason one sentence for an operator
   */
  public record Correction(Kind kind, String reason) {

    /** The safety rules. */
    public enum Kind {
      /** There was no plan, or its counts or cost were invalid. */
      UNUSABLE,
      /** A change was larger than the ramp allows. */
      RAMP,
      /** A count was outside the limits. */
      LIMITS,
      /** A scale-down came before the load had fallen. */
      REMOVAL,
      /** A scale-down came while the load was in doubt. */
      DOUBT,
      /** The plan had too few replicas for answers that are slow, or were with fewer. */
      SLOW_ANSWERS,
      /** The plan had fewer replicas than ran before one of them died. */
      ROLLBACK,
      /** The plan had fewer replicas than usual for a load that has vanished. */
      VANISHED_LOAD,
      /** A changed count was too low for the time until the next order can take effect. */
      NEXT_ORDER,
      /** The answer becomes a minimum, and had replicas that only the assisted autoscaler keeps. */
      ASSIST,
      /** The plan had more replicas than a scale-up that lowered the throughput allows. */
      CONTENTION,
      /** The plan had a change in a direction that an operator has paused. */
      PAUSE
    }
  }

  /**
   * An exception in an engine: a bug, for the log.
   *
   * @param engine name of the engine
   * @param cause the exception
   */
  public record EngineFault(String engine, Throwable cause) {}

  /**
   * The steps of a plan that are served.
   *
   * @param first index of the first served step
   * @param count number of served steps, at least 1
   * @param demandPresent whether there is load, for the fallback policy
   * @param floors the counts below which no step may go
   * @param orderSteps steps from an order until the next one can take effect; up to 1 if every step
   *     can change the count
   */
  public record ServedSteps(
      int first, int count, boolean demandPresent, List<Floor> floors, int orderSteps) {

    /** Creates steps without a floor. */
    public ServedSteps(int first, int count, boolean demandPresent) {
      this(first, count, demandPresent, List.of(), 0);
    }

    /** Returns the highest floor above 0; of equal ones the first. */
    public Optional<Floor> highestFloor() {
      return floors.stream()
          .filter(floor -> floor.replicas() > 0)
          .reduce((one, other) -> other.replicas() > one.replicas() ? other : one);
    }

    /**
     * Returns the replicas that load and floors need until new ones would serve, whatever the
     * limits, the ramp and a doubt say.
     */
    public int need(PlanProblem problem) {
      return floors.stream()
          .filter(floor -> floor.kind() != Correction.Kind.DOUBT)
          .mapToInt(Floor::replicas)
          .reduce(needOfTheLoad(problem), Math::max);
    }

    /** Returns those that the load alone needs. */
    public int needOfTheLoad(PlanProblem problem) {
      return Arrays.stream(problem.workload().coverage())
          .limit(first + 1L)
          .skip(problem.stepsPassed())
          .mapToInt(step -> problem.countFor(Proportional.coveredInMostCases(step)))
          .max()
          .orElse(0);
    }

    /** Returns why no replica may be removed, such as a partly read load; empty without a doubt. */
    public Optional<String> doubt() {
      return floors.stream()
          .filter(floor -> floor.kind() == Correction.Kind.DOUBT)
          .map(Floor::reason)
          .findFirst();
    }
  }
}
