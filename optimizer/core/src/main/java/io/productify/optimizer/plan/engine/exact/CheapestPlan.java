package io.productify.optimizer.plan.engine.exact;

import io.productify.optimizer.plan.engine.PlanProblem;

/**
 * The cheapest plan without a budget, by dynamic programming over counts from the last step to the
 * first:
 *
 * <pre>
 *   cost[t][n] = shortfall(t, n) + replica * n + surcharge * (n - lowest[t]) + min over k of
 *                startup * (k - n - arriving)+ + shutdown * (n + arriving - k)+ + cost[t+1][k]
 * </pre>
 *
 * <p>The state is the count alone. Changes belong to the step in which they take effect, so
 * replicas that are still starting need no state of their own.
 */
final class CheapestPlan {

  private final PlanProblem problem;
  private final CountRows rows;
  private final WholeCosts costs;
  private final long surcharge;
  private final long changeTie;
  private final CostRow[] toGo;

  /**
   * The least cost from a step to the end of the plan, for each count of the step.
   *
   * @param lowest count of the first entry
   * @param cost least cost, in units of {@link WholeCosts}
   * @param tie decides between plans of the same cost, see {@link CountRows#changeTie}
   * @param next count of the cheapest plan at the next step
   */
  private record CostRow(int lowest, long[] cost, long[] tie, int[] next) {

    static CostRow ofWidth(int lowest, int width) {
      return new CostRow(lowest, new long[width], new long[width], new int[width]);
    }

    int width() {
      return cost.length;
    }
  }

  /**
   * @param surcharge added to the price of every replica-step, units; 0 for the normal price
   */
  CheapestPlan(CountRows rows, WholeCosts costs, long surcharge) {
    this.problem = costs.problem();
    this.rows = rows;
    this.costs = costs;
    this.surcharge = surcharge;
    this.changeTie = rows.changeTie();
    this.toGo = new CostRow[rows.steps()];
    for (int t = rows.steps() - 1; t >= 0; t--) {
      toGo[t] = CostRow.ofWidth(rows.lowest()[t], rows.width(t));
      if (t + 1 < rows.steps()) {
        addCheapestChange(t);
      }
      addStep(t);
    }
  }

  /** Returns the plan from the start. */
  int[] counts() {
    int[] counts = new int[rows.steps()];
    counts[0] = problem.fleet().start();
    for (int t = 1; t < counts.length; t++) {
      counts[t] = toGo[t - 1].next()[counts[t - 1] - rows.lowest()[t - 1]];
    }
    return counts;
  }

  /** Returns the cheapest cost from a step to the end, surcharge included, units. */
  long costFrom(int step, int count) {
    return toGo[step].cost()[count - rows.lowest()[step]];
  }

  private void addCheapestChange(int step) {
    int arriving = problem.arrivingAt(step + 1);
    CostRow row = toGo[step];
    WindowMinimum rises = new WindowMinimum(toGo[step + 1], costs, changeTie, true);
    WindowMinimum falls = new WindowMinimum(toGo[step + 1], costs, changeTie, false);
    for (int i = 0; i < row.width(); i++) {
      int base = row.lowest() + i + arriving;
      rises.moveTo(base, (long) base + problem.maxUp(step + 1));
      falls.moveTo((long) base - problem.maxDown(), base);
      take(row, i, base, isBetter(falls, rises, base) ? falls : rises);
    }
  }

  private static void take(CostRow row, int entry, int base, WindowMinimum cheapest) {
    row.cost()[entry] = cheapest.cost(base);
    row.tie()[entry] = cheapest.tie(base);
    row.next()[entry] = cheapest.count();
  }

  /** Of a decrease and an increase with equal cost and tie, the decrease is taken. */
  private static boolean isBetter(WindowMinimum falls, WindowMinimum rises, int base) {
    if (falls.isEmpty()) {
      return false;
    }
    int byCost = Long.compare(falls.cost(base), rises.cost(base));
    return byCost < 0 || (byCost == 0 && falls.tie(base) <= rises.tie(base));
  }

  private void addStep(int step) {
    CostRow row = toGo[step];
    for (int i = 0; i < row.width(); i++) {
      int count = row.lowest() + i;
      row.cost()[i] += costs.step(step, count) + surcharge * i;
      row.tie()[i] += i;
    }
  }

  /**
   * The cheapest count of the next step that the ramp allows: a sliding window minimum.
   *
   * <p>The window moves with the count of the current step, in ascending order. Each entry enters
   * and leaves the queue once, so the time does not depend on the size of the ramp.
   *
   * <p>A window contains only increases or only decreases. So the price of a change grows by the
   * same amount with each count, and entries can be compared without the count of the current step.
   */
  private static final class WindowMinimum {

    private final CostRow row;
    private final long costPerReplica;
    private final long tiePerReplica;
    private final int[] queue;
    private int head;
    private int tail;
    private int entering;

    /**
     * @param rises whether the window contains only increases; otherwise only decreases
     */
    private WindowMinimum(CostRow row, WholeCosts costs, long changeTie, boolean rises) {
      this.row = row;
      this.costPerReplica = rises ? costs.startup() : -costs.shutdown();
      this.tiePerReplica = rises ? changeTie : -changeTie;
      this.queue = new int[row.width()];
    }

    /** Moves the window to {@code [from, to]}; neither bound may decrease. */
    void moveTo(long from, long to) {
      while (entering < row.width() && row.lowest() + (long) entering <= to) {
        while (tail > head && isCheaper(entering, queue[tail - 1])) {
          tail--;
        }
        queue[tail++] = entering++;
      }
      while (tail > head && row.lowest() + (long) queue[head] < from) {
        head++;
      }
    }

    boolean isEmpty() {
      return head == tail;
    }

    /** Returns the cheapest count of the window; of several the lowest. */
    int count() {
      return row.lowest() + queue[head];
    }

    /** Returns the cost of the cheapest count for a change that begins at {@code base}. */
    long cost(int base) {
      return row.cost()[queue[head]] + costPerReplica * ((long) count() - base);
    }

    /** Returns the tie of the cheapest count for a change that begins at {@code base}. */
    long tie(int base) {
      return row.tie()[queue[head]] + tiePerReplica * ((long) count() - base);
    }

    private boolean isCheaper(int entry, int other) {
      int apart = entry - other;
      long cost = row.cost()[entry] + costPerReplica * apart;
      long tie = row.tie()[entry] + tiePerReplica * apart;
      return cost < row.cost()[other] || (cost == row.cost()[other] && tie < row.tie()[other]);
    }
  }
}
