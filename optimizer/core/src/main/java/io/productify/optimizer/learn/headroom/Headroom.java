package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.Forecast;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.OptionalDouble;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The load that replicas must be able to serve, so that the promised service level is kept.
 *
 * @param requestsPerSecond one value for each forecast step; 0 if no replica is needed
 * @param slo the promise, and how much of it was kept
 * @param grounds the rule behind the value of each step, for people
 * @param budgetRemark why so little of the error budget is left, for people; may be empty
 * @param unservedByDay share of the load that was not served on each day (UTC) of the promise, up
 *     to today; {@code NaN} for a day without load
 * @param leastRoom the load with the margin that lost requests ask for; 0 if they ask for none
 */
public record Headroom(
    double[] requestsPerSecond,
    SloStatus slo,
    List<String> grounds,
    String budgetRemark,
    double[] unservedByDay,
    double leastRoom) {

  /** Returns this headroom with at most some requests per second in each step. */
  public Headroom atMost(double most, String why) {
    return atMost(step -> most, why);
  }

  public Headroom atMost(IntToDoubleFunction most, String why) {
    return changed(step -> Math.min(requestsPerSecond[step], most.applyAsDouble(step)), why);
  }

  /** Returns it with other grounds in each step. */
  public Headroom because(String why) {
    return new Headroom(
        requestsPerSecond,
        slo,
        Collections.nCopies(grounds.size(), why),
        budgetRemark,
        unservedByDay,
        leastRoom);
  }

  /** Returns this headroom with at least some requests per second in each step. */
  public Headroom atLeast(IntToDoubleFunction least, String why) {
    return changed(step -> Math.max(requestsPerSecond[step], least.applyAsDouble(step)), why);
  }

  private Headroom changed(IntToDoubleFunction load, String why) {
    double[] loads = IntStream.range(0, requestsPerSecond.length).mapToDouble(load).toArray();
    return new Headroom(
        loads,
        slo,
        IntStream.range(0, grounds.size())
            .mapToObj(step -> loads[step] == requestsPerSecond[step] ? grounds.get(step) : why)
            .toList(),
        budgetRemark,
        unservedByDay,
        leastRoom);
  }

  public Headroom with(double[] loads, SloStatus other) {
    return new Headroom(loads, other, grounds, budgetRemark, unservedByDay, leastRoom);
  }

  /** Returns this headroom with other loads, which all have the same grounds. */
  public Headroom with(double[] loads, String why) {
    return new Headroom(
        loads, slo, Collections.nCopies(loads.length, why), budgetRemark, unservedByDay, leastRoom);
  }

  /**
   * Returns this headroom without an estimate of the served share, which a guessed capacity cannot
   * give.
   *
   * @param teamBudgetLeft the error budget that a team records itself, which stays
   */
  public Headroom withoutEstimate(OptionalDouble teamBudgetLeft) {
    return slo.measured().isPresent() ? this : unknown(teamBudgetLeft);
  }

  /** Returns this headroom without any served share. */
  public Headroom unknown(OptionalDouble teamBudgetLeft) {
    return new Headroom(
        requestsPerSecond,
        slo.unknown(teamBudgetLeft.orElse(Double.NaN)),
        grounds,
        "",
        Arrays.stream(unservedByDay).map(any -> Double.NaN).toArray(),
        leastRoom);
  }

  /** Returns this load as a forecast without any doubt. */
  public Forecast forecast() {
    double[][] scenarios =
        Arrays.stream(requestsPerSecond)
            .mapToObj(rate -> new double[] {rate})
            .toArray(double[][]::new);
    return new Forecast(
        requestsPerSecond, requestsPerSecond, scenarios, new Forecast.Model("headroom", ""));
  }
}
