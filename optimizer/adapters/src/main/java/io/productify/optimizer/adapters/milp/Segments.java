package io.productify.optimizer.adapters.milp;

import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.ShortfallCurve;
import io.productify.optimizer.plan.engine.StepShortfall;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/**
 * The shortfall cost of one step as a convex, piecewise linear function.
 *
 * <p>Each further unit that is served saves at most as much as the one before. So the function can
 * be written as its value at the lower bound plus segments with ascending slopes, and a linear
 * program fills the segments in this order.
 *
 * <p>With whole counts the extra cost of having no replica is convex, too. The cost is linear
 * between neighbouring whole counts, so the relaxation has a solution in whole numbers.
 *
 * @param atLowest cost at the lower bound, cost units
 * @param segments in ascending order of the argument
 */
record Segments(double atLowest, List<Segment> segments) {

  /**
   * A range in which each replica, or each unit of work, changes the cost by the same amount.
   *
   * @param width number of replicas or units, above 0
   * @param slope change of the cost for each of them, cost units, at most 0
   */
  record Segment(double width, double slope) {}

  /**
   * An inclusive range of counts.
   *
   * @param lowest the lowest count
   * @param highest the highest count
   */
  record Range(int lowest, int highest) {}

  /** Returns the cost as a function of the count, for problems without a separate queue. */
  static Segments byCount(PlanProblem problem, int step, Range counts) {
    double atLowest = StepShortfall.costOf(problem, step, counts.lowest());
    List<Segment> segments = new ArrayList<>();
    double before = atLowest;
    int from = counts.lowest();
    double steepest = Double.NEGATIVE_INFINITY;
    for (int to : kinks(problem, step, counts)) {
      double after = StepShortfall.costOf(problem, step, to);
      // Rounding must not make the slopes descend.
      double slope = Math.max(steepest, (after - before) / (to - from));
      segments.add(new Segment(to - from, slope));
      steepest = slope;
      before = after;
      from = to;
    }
    return new Segments(atLowest, segments);
  }

  /** Returns the whole counts next to each kink of the cost, and the highest count. */
  private static TreeSet<Integer> kinks(PlanProblem problem, int step, Range counts) {
    TreeSet<Integer> kinks = new TreeSet<>();
    addAround(kinks, 1);
    double softFraction = problem.prices().shortfall().softFraction();
    for (double covered : problem.workload().coverage()[step]) {
      addAround(kinks, covered / problem.replica().capacity());
      addAround(kinks, covered * (1 - softFraction) / problem.replica().capacity());
    }
    kinks.add(counts.highest());
    return new TreeSet<>(kinks.subSet(counts.lowest(), false, counts.highest(), true));
  }

  private static void addAround(TreeSet<Integer> kinks, double count) {
    kinks.add((int) Math.floor(count));
    kinks.add((int) Math.ceil(count));
  }

  /**
   * Returns the cost as a function of the interactive work that is served. After the last segment
   * there is no shortfall.
   *
   * @param unit size of one unit of work, demand units
   */
  static Segments byService(PlanProblem problem, int step, double unit) {
    ShortfallCurve curve = ShortfallCurve.of(problem, step);
    List<Segment> segments = new ArrayList<>();
    for (int piece = 0; piece + 1 < curve.size(); piece++) {
      double width = (curve.end(piece) - curve.served()[piece]) / unit;
      segments.add(new Segment(width, -curve.saving()[piece] * unit));
    }
    return new Segments(curve.cost()[0], segments);
  }
}
