package io.productify.optimizer.plan.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * The answer of an engine: a replica count for each step.
 *
 * @param counts replicas for each step of the problem
 * @param price cost of the plan; empty if the engine ignores prices
 * @param solution status and quality of the plan
 * @param notes remarks of the engine for the operator
 */
public record Plan(int[] counts, Optional<PlanPrice> price, Solution solution, List<Note> notes) {

  /**
   * Status and quality of a plan.
   *
   * @param status {@code optimal}, {@code feasible}, or {@code none} without a solver
   * @param relativeGap most extra cost compared with the cheapest plan, as a share of its cost; 0
   *     when optimal, {@code NaN} when unknown
   */
  public record Solution(String status, double relativeGap) {

    /** A plan made without a solver. */
    public static final Solution NONE = new Solution("none", Double.NaN);

    public Solution {
      Objects.requireNonNull(status, "status");
    }
  }

  /**
   * A remark of the engine.
   *
   * @param kind kind of the remark, for metrics
   * @param text one sentence for an operator
   */
  public record Note(Kind kind, String text) {

    /** Kinds of remarks. */
    public enum Kind {
      /** No plan can keep the budget, so it was raised to the smallest possible one. */
      BUDGET_RELAXED,
      /** The solver found no proven cheapest plan in time. */
      SOLVER_LATE,
      /** A replica cost more than the shortfall it prevents, so the price of that was raised. */
      PRICES_RAISED,
      /** Answers are much faster or slower than usual, so something other than the load changed. */
      RESPONSE_TIME,
      /** Answers are slow, and more replicas did not help. */
      NO_RELIEF,
      /** The count was changed by hand. */
      MANUAL_CHANGE,
      /** The reason for a plan that does not follow from the load alone. */
      GROUNDS,
      /** A recommendation of the reactive rules that did not decide the count. */
      OVERRULED,
      /** The reason why the current count must stay. */
      NO_CHANGE
    }

    public Note {
      Objects.requireNonNull(kind, "kind");
      Objects.requireNonNull(text, "text");
    }

    /** Returns the note of a budget that was raised to {@code replicaSteps}. */
    public static Note budgetRelaxed(long replicaSteps) {
      return new Note(
          Kind.BUDGET_RELAXED,
          "budget relaxed to the smallest feasible of %d replica-steps".formatted(replicaSteps));
    }

    /** Returns the note of prices at which the cheapest plan would run no replica. */
    public static Note pricesRaised() {
      return new Note(
          Kind.PRICES_RAISED,
          "one replica costs more than the shortfall it prevents: prices of shortfall raised, check"
              + " capacity_per_replica, the task's resources and sla_hard");
    }

    /** Returns the note of an unusual response time. */
    public static Note responseTime(String text) {
      return new Note(Kind.RESPONSE_TIME, text);
    }

    /** Returns the note of slow answers against which more replicas did not help. */
    public static Note noRelief(String text) {
      return new Note(Kind.NO_RELIEF, text);
    }

    /** Returns the note with the reason for a plan. */
    public static Note grounds(String text) {
      return new Note(Kind.GROUNDS, text);
    }

    /** Returns the note with the reason why the current count must stay. */
    public static Note noChange(String text) {
      return new Note(Kind.NO_CHANGE, text);
    }

    /** Returns the note of a change by hand. */
    public static Note manualChange(String text) {
      return new Note(Kind.MANUAL_CHANGE, text);
    }

    /** Returns the note of a solver that ran out of time, or failed. */
    public static Note solverLate(String text) {
      return new Note(Kind.SOLVER_LATE, text);
    }
  }

  /** Returns a plan with the same count at every step and without a price. */
  public static Plan constant(PlanProblem problem, int count, List<Note> notes) {
    int[] counts = new int[problem.steps()];
    Arrays.fill(counts, count);
    return new Plan(counts, Optional.empty(), Solution.NONE, notes);
  }

  /** Returns a plan with its price. */
  public static Plan priced(
      PlanProblem problem, int[] counts, Solution solution, List<Note> notes) {
    return new Plan(counts, Optional.of(PlanPrice.of(problem, counts)), solution, notes);
  }

  public Plan {
    Objects.requireNonNull(counts, "counts");
    Objects.requireNonNull(price, "price");
    Objects.requireNonNull(solution, "solution");
    notes = List.copyOf(notes);
  }

  /** Returns this plan with another note before the others. */
  public Plan with(Note note) {
    List<Note> all = new ArrayList<>(List.of(note));
    all.addAll(notes);
    return new Plan(counts, price, solution, all);
  }

  /** Tells whether the current count must stay. */
  public boolean changesNothing() {
    return notes.stream().anyMatch(note -> note.kind() == Note.Kind.NO_CHANGE);
  }
}
