package io.productify.optimizer.plan.engine.exact;

import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.PlainPlan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.StepShortfall;

/**
 * The prices of a problem as whole numbers, in units of a small power of ten.
 *
 * <p>Sums of whole numbers have no rounding error. So plans of the same cost are recognised, and a
 * rule can choose between them. The unit is a power of ten because users write prices as decimals.
 */
final class WholeCosts {

  /** Highest cost of any plan: it fits into a long, with room for a surcharge. */
  private static final double MOST_UNITS = 1e18;

  /** Finest resolution: doubles have no more digits. */
  private static final double FINEST = 1e15;

  private static final int LARGEST_EXPONENT = 300;

  private final PlanProblem problem;
  private final CountRows rows;
  private final double unitsPerCost;
  private final long prohibitive;
  private final long startup;
  private final long shutdown;
  private final long[][] steps;

  /**
   * @param unitsPerCost a power of ten
   * @param prohibitive more units than a known plan costs in all: the cheapest plan never pays such
   *     a price, so higher prices are cut off here
   */
  private WholeCosts(PlanProblem problem, CountRows rows, double unitsPerCost, long prohibitive) {
    this.problem = problem;
    this.rows = rows;
    this.unitsPerCost = unitsPerCost;
    this.prohibitive = prohibitive;
    this.startup = whole(problem.prices().changes().startup());
    this.shutdown = whole(problem.prices().changes().shutdown());
    this.steps = priceSteps();
  }

  PlanProblem problem() {
    return problem;
  }

  static WholeCosts of(PlanProblem problem, CountRows rows) {
    double enough = PlainPlan.of(problem).price().orElseThrow().total();
    if (!Double.isFinite(enough)) {
      throw new NoPlanException("the cost of the plan is too high to be calculated");
    }
    // A plan adds up at most one price for each count, and one for each change.
    double most = Math.min(FINEST, MOST_UNITS / (rows.states() + 3.0 * rows.steps()));
    double exponent = enough == 0 ? LARGEST_EXPONENT : Math.floor(Math.log10(most / enough));
    double unitsPerCost = Math.pow(10, Math.min(LARGEST_EXPONENT, exponent));
    long prohibitive = 2 * Math.round(enough * unitsPerCost) + 3L * rows.steps() + 1;
    return new WholeCosts(problem, rows, unitsPerCost, prohibitive);
  }

  /** Returns the price of a start, units. */
  long startup() {
    return startup;
  }

  /** Returns the price of a stop, units. */
  long shutdown() {
    return shutdown;
  }

  /** Returns the price of a count at a step: its replicas and its shortfall, units. */
  long step(int step, int count) {
    return steps[step][count - rows.lowest()[step]];
  }

  /** Returns the price of a whole plan, units. */
  long plan(int[] counts) {
    long cost = step(0, counts[0]);
    for (int t = 1; t < counts.length; t++) {
      int change = counts[t] - counts[t - 1] - problem.arrivingAt(t);
      cost += step(t, counts[t]) + change(change);
    }
    return cost;
  }

  /** Returns the price of starting, or below 0 stopping, so many replicas, units. */
  long change(int replicas) {
    return replicas >= 0 ? startup() * replicas : -shutdown() * replicas;
  }

  private long[][] priceSteps() {
    long[][] prices = new long[rows.steps()][];
    long replica = whole(problem.replica().costPerHour());
    for (int t = 0; t < prices.length; t++) {
      prices[t] = new long[rows.width(t)];
      for (int i = 0; i < prices[t].length; i++) {
        int count = rows.lowest()[t] + i;
        prices[t][i] = times(replica, count) + whole(StepShortfall.costOf(problem, t, count));
      }
    }
    return prices;
  }

  private long whole(double cost) {
    return Math.min(prohibitive, Math.round(cost * unitsPerCost));
  }

  private long times(long units, int count) {
    return (double) units * count >= prohibitive ? prohibitive : units * count;
  }
}
