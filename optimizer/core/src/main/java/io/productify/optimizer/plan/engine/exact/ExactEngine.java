package io.productify.optimizer.plan.engine.exact;

import io.productify.optimizer.plan.engine.CountEnvelope;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.util.List;
import java.util.Set;

/**
 * An engine that finds the cheapest plan without a solver, by dynamic programming over counts
 * ({@link CheapestPlan}, {@link BudgetedPlan}).
 *
 * <p>Of several cheapest plans it takes the one with the fewest replicas started and stopped, then
 * the fewest replica-steps, then the lowest count at the earliest step where they differ. Costs are
 * whole numbers, so they have no rounding error.
 *
 * <p>A budget that no plan can keep is raised to the smallest possible one, with a note.
 *
 * <p>The engine throws a {@link NoPlanException} if the problem is too large for it:
 *
 * <ul>
 *   <li>more than {@value #MOST_STATES} counts over all steps; {@value #MOST_BUDGETED_STATES} if a
 *       budget limits the plan
 *   <li>a budget that leaves too many possible plans
 *   <li>a separate queue ({@code two_stream}), whose length is a real number
 * </ul>
 */
public final class ExactEngine implements Engine {

  /** Most counts of all steps together if a budget limits the plan. */
  static final int MOST_BUDGETED_STATES = 250_000;

  /** Most counts of all steps together; more would take too much memory and time. */
  static final int MOST_STATES = 2_000_000;

  /** Most partial plans with a budget; a solver is faster than looking at more. */
  private static final int MOST_LABELS = 1_000_000;

  /** Factor by which the limits are lower when a solver waits for the plan. */
  private static final int STARTER_SHARE = 10;

  /** Most counts of all steps together for offline use: 4 GB of memory. */
  private static final int MOST_OFFLINE_STATES = 100_000_000;

  private static final Plan.Solution OPTIMAL = new Plan.Solution("optimal", 0);

  private final int mostStates;
  private final int share;

  /** Returns an engine that takes about half a second at most. */
  public ExactEngine() {
    this(MOST_STATES, 1);
  }

  private ExactEngine(int mostStates, int share) {
    this.mostStates = mostStates;
    this.share = share;
  }

  /** Returns an engine that gives up after a tenth of the work, because a solver waits for it. */
  public static ExactEngine asStarter() {
    return new ExactEngine(MOST_STATES / STARTER_SHARE, STARTER_SHARE);
  }

  /** Returns an engine for plans of thousands of steps, which take seconds and much memory. */
  public static ExactEngine offline() {
    return new ExactEngine(MOST_OFFLINE_STATES, 1);
  }

  @Override
  public String name() {
    return "exact";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.LOAD);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    problem.requirePlannableDemand();
    if (problem.workload().deferrable().isPresent()) {
      throw new NoPlanException("the exact engine cannot plan a separate queue (two_stream)");
    }
    CountEnvelope envelope = CountEnvelope.of(problem);
    long smallestSpend = envelope.smallestSpend(problem);
    long budget = problem.terms().budgetReplicaSteps().orElse(Long.MAX_VALUE);
    if (budget < smallestSpend) {
      // Only one plan spends so little.
      return Plan.priced(
          problem,
          envelope.smallestPlan(problem),
          OPTIMAL,
          List.of(Plan.Note.budgetRelaxed(smallestSpend)));
    }
    return Plan.priced(problem, cheapest(problem, budget), OPTIMAL, List.of());
  }

  private int[] cheapest(PlanProblem problem, long budget) {
    CountRows rows = CountRows.of(problem);
    requireAtMost(mostStates, rows);
    WholeCosts costs = WholeCosts.of(problem, rows);
    int[] counts = new CheapestPlan(rows, costs, 0).counts();
    if (rows.spareSpend(counts) <= budget - rows.leastSpend()) {
      return counts;
    }
    // The search for the surcharge makes several dozen plans.
    requireAtMost(MOST_BUDGETED_STATES / share, rows);
    return new BudgetedPlan(rows, costs, budget - rows.leastSpend(), MOST_LABELS / share).counts();
  }

  private static void requireAtMost(int mostStates, CountRows rows) {
    if (rows.states() > mostStates) {
      throw new NoPlanException(
          "the exact engine handles at most %d counts over all steps, this plan has %d"
              .formatted(mostStates, rows.states()));
    }
  }
}
