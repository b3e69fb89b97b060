package io.productify.optimizer.headroom;

import java.util.Arrays;

/**
 * The record of each headroom rule of one application: the replicas that it would have run, and the
 * load that these could not have served. Not thread-safe.
 *
 * <p>Replicas that a rule orders serve after the startup delay; replicas that it removes stop at
 * once. So the replicas of a step are the fewest that the rule wanted from the startup delay before
 * it until now.
 */
final class RuleRecords {

  /** After two weeks a record counts half. */
  private static final double KEPT_EACH_HOUR = Math.pow(0.5, 1.0 / (14 * 24));

  private static final int HOUR_SECONDS = 3600;

  /** Each allowance that a rule overspends is worth replicas for this many times the load. */
  private static final double MISSED_PRICE = 3.0;

  private static final HeadroomRule[] RULES = HeadroomRule.ALL.toArray(HeadroomRule[]::new);
  private final double[] spent = new double[RULES.length];
  private final double[] missed = new double[RULES.length];
  private double load;

  /** Counts that each rule wanted last: one row for each of the steps of a startup delay. */
  private int[][] wanted = {};

  private int newest;
  private long hour = Long.MIN_VALUE;

  /** Starts with another series or startup delay; the records stay, weighted. */
  void start(double weight) {
    wanted = new int[0][];
    hour = Long.MIN_VALUE;
    weigh(weight);
  }

  private void weigh(double weight) {
    load *= weight;
    for (int rule = 0; rule < RULES.length; rule++) {
      spent[rule] *= weight;
      missed[rule] *= weight;
    }
  }

  /** Saves the records, or takes over the saved ones. */
  void exchange(SavedState state) {
    state.all(spent);
    state.all(missed);
    load = state.number(load);
  }

  /**
   * Lets every rule plan one step.
   *
   * @param seen the outlook of the request that planned the step
   * @param step index of the step since that request
   * @param came load of the step, requests per second; {@code NaN} if it is not known
   */
  void play(HeadroomTask task, Outlook seen, int step, double came) {
    int delay = task.startupSteps();
    if (wanted.length != delay + 1) {
      wanted = new int[delay + 1][RULES.length];
      int count = task.countFor(task.window().latest());
      Arrays.stream(wanted).forEach(row -> Arrays.fill(row, count));
    }
    int before = newest % wanted.length;
    newest = (before + 1) % wanted.length;
    double reachable = Math.min(came, task.mostServed());
    load += Double.isFinite(came) ? reachable : 0;
    int serves = Math.min(step + delay, seen.steps() - 1);
    for (int rule = 0; rule < RULES.length; rule++) {
      int last = wanted[before][rule];
      int count = task.countFor(seen.need(RULES[rule], serves));
      if (count < last) {
        // A lower count must still be enough until a new replica could serve.
        count =
            Math.min(
                last,
                task.countFor(highest(seen, RULES[rule], Math.min(step, serves), serves + 1)));
      }
      wanted[newest][rule] = count;
      int running = wanted[0][rule];
      for (int row = 1; row < wanted.length; row++) {
        running = Math.min(running, wanted[row][rule]);
      }
      if (Double.isFinite(came)) {
        double served = running * task.perReplica();
        spent[rule] += served;
        missed[rule] += Math.max(0, reachable - served);
      }
    }
  }

  /** Returns the highest load that a rule asks for in some steps, requests per second. */
  private static double highest(Outlook seen, HeadroomRule rule, int from, int until) {
    double highest = 0;
    for (int step = from; step < until; step++) {
      highest = Math.max(highest, seen.need(rule, step));
    }
    return highest;
  }

  /** Lets old records fade; to be called with the time of each request. */
  void fade(long epochSecond) {
    long now = Math.floorDiv(epochSecond, HOUR_SECONDS);
    if (now != hour && hour != Long.MIN_VALUE) {
      weigh(KEPT_EACH_HOUR);
    }
    hour = now;
  }

  /**
   * Returns the cheapest rule that kept a service level. If none did, a rule that missed more must
   * be so much cheaper that it is worth it.
   *
   * @param serviceLevel percent
   */
  HeadroomRule choose(double serviceLevel) {
    double share = 1 - serviceLevel / 100;
    int best = 0;
    double lowest = Double.POSITIVE_INFINITY;
    for (int rule = 0; rule < RULES.length; rule++) {
      double price = spent[rule] + MISSED_PRICE / share * Math.max(0, missed[rule] - share * load);
      if (price < lowest) {
        lowest = price;
        best = rule;
      }
    }
    return RULES[best];
  }
}
