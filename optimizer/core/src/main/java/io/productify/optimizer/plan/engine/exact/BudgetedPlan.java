package io.productify.optimizer.plan.engine.exact;

import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.PlanProblem;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The cheapest plan within a budget.
 *
 * <p>A surcharge on each replica-step replaces the budget: its Lagrange multiplier, found by
 * bisection. It gives an upper bound for the cost of the cheapest plan, and a lower bound for each
 * partial plan. Few plans are left between these bounds. They are extended step by step. A plan is
 * dropped if another one with the same count costs no more and spends no more.
 */
final class BudgetedPlan {

  /** The first search covers this fraction of the gap between the bounds: 1 / 1024. */
  private static final int NARROWEST = 1024;

  /** Each further search covers this many times more. */
  private static final int WIDENING = 4;

  /** The surcharge of a whole plan must fit into a long. */
  private static final long MOST_SURCHARGE = Long.MAX_VALUE / 4;

  /** The bisection ends when the surcharge is known to one part in this many. */
  private static final long PRECISION = 1_000_000;

  private final PlanProblem problem;
  private final CountRows rows;
  private final WholeCosts costs;
  private final long spare;
  private final int mostLabels;
  private final long changeTie;

  /** The surcharge, in units of {@link WholeCosts}. */
  private long surcharge = 1;

  /** The cheapest plan with the surcharge. */
  private CheapestPlan surcharged;

  private int labels;
  private long allowed;

  /**
   * The first part of a plan, with its cost and its use of the budget.
   *
   * @param plan counts so far
   * @param spent replica-steps so far, beyond those of the smallest plan
   * @param cost cost so far, in units of {@link WholeCosts}
   */
  private record Label(PartialPlan plan, long spent, long cost) {

    /** Orders by cost, then by the rule for plans of the same cost. */
    static final Comparator<Label> CHEAPEST =
        Comparator.comparingLong(Label::cost).thenComparing(Label::plan, PartialPlan::preferredTo);

    /** Returns the replicas at the step. */
    int count() {
      return plan.count();
    }

    /** Tells whether this label makes another one needless that spends at least as much. */
    boolean dominates(Label other) {
      return count() == other.count()
          && (cost < other.cost || (cost == other.cost && plan.tie() <= other.plan.tie()));
    }
  }

  /**
   * @param spare replica-steps that the budget allows beyond the smallest plan, at least 0
   * @param mostLabels most partial plans to look at
   */
  BudgetedPlan(CountRows rows, WholeCosts costs, long spare, int mostLabels) {
    this.problem = costs.problem();
    this.rows = rows;
    this.costs = costs;
    this.spare = spare;
    this.mostLabels = mostLabels;
    this.changeTie = rows.changeTie();
    this.surcharged = new CheapestPlan(rows, costs, surcharge);
    findSurcharge();
  }

  /** Finds the smallest surcharge, about, with which the cheapest plan keeps the budget. */
  private void findSurcharge() {
    long highest = MOST_SURCHARGE / (spare + rows.spareSpend(rows.highest()) + 1);
    long below = 0;
    while (!keepsBudget(surcharged) && surcharge <= highest / 2) {
      below = surcharge;
      surcharge *= 2;
      surcharged = new CheapestPlan(rows, costs, surcharge);
    }
    while (surcharge - below > 1 + surcharge / PRECISION) {
      long between = below + (surcharge - below) / 2;
      CheapestPlan tried = new CheapestPlan(rows, costs, between);
      if (keepsBudget(tried)) {
        surcharge = between;
        surcharged = tried;
      } else {
        below = between;
      }
    }
  }

  private boolean keepsBudget(CheapestPlan plan) {
    return rows.spareSpend(plan.counts()) <= spare;
  }

  /** Returns the cost of the cheapest known plan within the budget, without the surcharge. */
  private long knownCost() {
    long smallest = costs.plan(rows.lowest());
    return keepsBudget(surcharged) ? Math.min(smallest, costs.plan(surcharged.counts())) : smallest;
  }

  /** Returns the plan. */
  int[] counts() {
    long atLeast = surcharged.costFrom(0, problem.fleet().start()) - surcharge * spare;
    long gap = knownCost() - atLeast;
    // The cheapest plan is usually close to the lower bound, and a narrow search is fast. It misses
    // no plan within its limit, so the plan that it finds is the cheapest.
    long tried = gap / NARROWEST;
    while (true) {
      allowed = atLeast + Math.min(gap, tried);
      labels = 0;
      Optional<Label> found = search().stream().min(Label.CHEAPEST);
      // The lower bound is not exact for plans that do not use the whole budget.
      if (found.isPresent() && found.get().cost() <= allowed) {
        return found.get().plan().counts(rows.steps());
      }
      tried = 1 + tried * WIDENING;
    }
  }

  private List<Label> search() {
    int start = problem.fleet().start();
    long startSpent = (long) start - rows.lowest()[0];
    List<Label> partial =
        List.of(new Label(new PartialPlan(null, start, 0), startSpent, costs.step(0, start)));
    for (int t = 1; t < rows.steps(); t++) {
      partial = undominated(extended(partial, t));
    }
    return partial;
  }

  private List<Label> extended(List<Label> partial, int step) {
    List<Label> extended = new ArrayList<>();
    for (Label label : partial) {
      int base = label.count() + problem.arrivingAt(step);
      int from = Math.max(rows.lowest()[step], base - problem.maxDown());
      int to = (int) Math.min(rows.highest()[step], (long) base + problem.maxUp(step));
      for (int count = from; count <= to; count++) {
        if (isPromising(label, step, count)) {
          extended.add(extendedTo(label, step, count));
        }
      }
    }
    return extended;
  }

  private boolean isPromising(Label label, int step, int count) {
    if (label.spent() + count - rows.lowest()[step] > spare) {
      return false;
    }
    int change = count - label.count() - problem.arrivingAt(step);
    long atLeast =
        label.cost()
            + costs.change(change)
            + surcharged.costFrom(step, count)
            - surcharge * (spare - label.spent());
    return atLeast <= allowed;
  }

  private Label extendedTo(Label label, int step, int count) {
    if (++labels > mostLabels) {
      throw new NoPlanException("the budget leaves too many plans for the exact engine");
    }
    int change = count - label.count() - problem.arrivingAt(step);
    long above = (long) count - rows.lowest()[step];
    long cost = label.cost() + costs.change(change) + costs.step(step, count);
    long tie = label.plan().tie() + changeTie * Math.abs(change) + above;
    return new Label(new PartialPlan(label.plan(), count, tie), label.spent() + above, cost);
  }

  private static List<Label> undominated(List<Label> labels) {
    labels.sort(
        Comparator.comparingInt(Label::count)
            .thenComparingLong(Label::spent)
            .thenComparing(Label.CHEAPEST));
    List<Label> kept = new ArrayList<>();
    for (Label label : labels) {
      if (kept.isEmpty() || !kept.getLast().dominates(label)) {
        kept.add(label);
      }
    }
    return kept;
  }
}
