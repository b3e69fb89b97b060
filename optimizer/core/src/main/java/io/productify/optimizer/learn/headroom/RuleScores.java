package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Arrays;

/**
 * The record of each headroom rule of one application: the spare capacity of the replicas that it
 * would have run, and the load that these could not have served. Not thread-safe.
 *
 * <p>Replicas that a rule orders serve after the startup delay; replicas that it removes stop at
 * once. So the replicas of a step are the fewest that the rule wanted from the startup delay before
 * it until now.
 *
 * <p>The rule with the lowest price is chosen. Here allowed is the share of the load that may be
 * missed, which {@link HeadroomLearner} lowers as the error budget is spent:
 *
 * <pre>
 *   price = spare + MISSED_PRICE / allowed * max(0, missed - allowed * load)
 * </pre>
 *
 * <p>No rule is charged for load beyond the highest count, or one surprise would keep counts high
 * for weeks.
 */
final class RuleScores {

  /** After two weeks a record counts half. */
  private static final double KEPT_EACH_HOUR = Math.pow(0.5, 1.0 / (14 * 24));

  /** Each allowance that a rule overspends is worth replicas for this many times the load. */
  private static final double MISSED_PRICE = 3.0;

  private static final HeadroomRule[] RULES = HeadroomRule.ALL.toArray(HeadroomRule[]::new);

  /**
   * Capacity less load, summed over the steps. The load is the same for all rules; without it, a
   * float is exact enough to compare them.
   */
  private final float[] spare = new float[RULES.length];

  private final float[] missed = new float[RULES.length];
  private double load;

  /**
   * Where losses are counted, and for CPU, the {@link LossMargin} answers a single episode. So the
   * misses of a rule's worst hour are kept out of its record.
   */
  private final float[] worstHour = new float[RULES.length];

  private final float[] thisHour = new float[RULES.length];

  /**
   * Requests per second of the replicas that each rule wanted last: a ring with one row for each
   * step of the longest startup delay. Policies with other capacities or delays can share it.
   */
  private float[][] wanted = {};

  private int newest;
  private long hour = Long.MIN_VALUE;

  /** Starts with another series or startup delay; the records stay, weighted. */
  void start(double weight) {
    wanted = new float[0][];
    hour = Long.MIN_VALUE;
    weigh(weight);
  }

  private void weigh(double weight) {
    load *= weight;
    for (int rule = 0; rule < RULES.length; rule++) {
      spare[rule] *= (float) weight;
      missed[rule] *= (float) weight;
      worstHour[rule] = Math.max(worstHour[rule], thisHour[rule]) * (float) weight;
      thisHour[rule] = 0;
    }
  }

  /**
   * Saves the records, or takes over the saved ones. A new rule begins with the worst, and must
   * prove itself.
   */
  void exchange(Checkpoint state) {
    float[] worst = new float[2];
    for (int rule = 0; rule < RULES.length; rule++) {
      float[] record = {spare[rule], missed[rule]};
      state.all(RULES[rule].key(), record);
      spare[rule] = record[0];
      missed[rule] = record[1];
      worst[0] = Math.max(worst[0], record[0]);
      worst[1] = Math.max(worst[1], record[1]);
    }
    for (int rule = 0; rule < RULES.length; rule++) {
      if (!state.has(RULES[rule].key())) {
        spare[rule] = worst[0];
        missed[rule] = worst[1];
      }
    }
    load = state.number("load", load);
  }

  /**
   * Lets every rule plan one step.
   *
   * @param seen the outlook of the request that planned the step
   * @param step index of the step since that request
   * @param came load of the step, requests per second; {@code NaN} if it is not known
   */
  void play(HeadroomTask task, ReferenceLoads seen, int step, double came) {
    int delay = task.startupSteps();
    if (wanted.length <= delay) {
      wanted = new float[delay + 1][RULES.length];
      float capacity = capacity(task, task.window().latest());
      Arrays.stream(wanted).forEach(row -> Arrays.fill(row, capacity));
    }
    int before = newest % wanted.length;
    newest = (before + 1) % wanted.length;
    double reachable = Math.min(came, task.mostServed());
    load += Double.isFinite(came) ? reachable : 0;
    int serves = Math.min(step + delay, seen.steps() - 1);
    for (int rule = 0; rule < RULES.length; rule++) {
      float last = wanted[before][rule];
      float ordered = capacity(task, seen.need(RULES[rule], serves));
      if (ordered < last) {
        // A lower count must still be enough until a new replica could serve.
        double needed = highest(seen, RULES[rule], Math.min(step, serves), serves + 1);
        ordered = Math.min(last, capacity(task, needed));
      }
      wanted[newest][rule] = ordered;
      if (Double.isFinite(came)) {
        double served = running(rule, delay);
        spare[rule] += (float) (served - reachable);
        miss(rule, (float) task.missed(reachable, served), task.hasLossMargin());
      }
    }
  }

  private void miss(int rule, float load, boolean counted) {
    float before = thisHour[rule];
    thisHour[rule] += load;
    missed[rule] +=
        counted
            ? Math.min(thisHour[rule], worstHour[rule]) - Math.min(before, worstHour[rule])
            : load;
  }

  private static float capacity(HeadroomTask task, double needed) {
    return (float) (task.countFor(needed) * task.perReplica());
  }

  /** Returns the requests per second that the running replicas of a rule serve. */
  private float running(int rule, int delay) {
    float running = wanted[newest][rule];
    for (int back = 1; back <= delay; back++) {
      int row = back <= newest ? newest - back : newest - back + wanted.length;
      running = Math.min(running, wanted[row][rule]);
    }
    return running;
  }

  /** Returns the highest load that a rule asks for in some steps, requests per second. */
  private static double highest(ReferenceLoads seen, HeadroomRule rule, int from, int until) {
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
   * @param leastLoad the load whose error budget a rule may spend, if it has played less
   */
  HeadroomRule choose(double serviceLevel, double leastLoad) {
    double share = 1 - serviceLevel / 100;
    int best = 0;
    double lowest = Double.POSITIVE_INFINITY;
    for (int rule = 0; rule < RULES.length; rule++) {
      double price =
          spare[rule]
              + MISSED_PRICE
                  / share
                  * Math.max(0, missed[rule] - share * Math.max(leastLoad, load));
      if (price < lowest) {
        lowest = price;
        best = rule;
      }
    }
    return RULES[best];
  }
}
