package io.productify.optimizer.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.metrics.TimeGrid;
import java.util.Arrays;
import java.util.List;

/**
 * The load that replicas must be able to serve in each step of one answer, with its grounds. It
 * begins as a rule asks, and each method applies one exception.
 */
final class Needs {

  /** While the rules still learn, the load is at most this share of the capacity. */
  private static final double LEARNING_UTILIZATION = 0.6;

  /** Without any load for so long, an application may have no replica. */
  private static final int IDLE_SECONDS = 900;

  /** A forecast below this share of the highest load is none. */
  private static final double NO_LOAD = 1e-3;

  private final HeadroomTask task;
  private final double[] needed;
  private final String[] grounds;
  private final double[] jumps;

  Needs(HeadroomTask task, Outlook outlook, HeadroomRule rule) {
    this.task = task;
    this.needed = new double[outlook.steps()];
    this.grounds = new String[outlook.steps()];
    this.jumps = outlook.jumps();
    for (int step = 0; step < needed.length; step++) {
      needed[step] = Math.max(Double.MIN_NORMAL, outlook.need(rule, step));
      grounds[step] = outlook.grounds(rule, step);
    }
  }

  /** Adds a generous headroom, because too little load is known to trust a rule. */
  void whileLearning() {
    double guess = task.window().latest() / LEARNING_UTILIZATION;
    for (int step = 0; step < needed.length; step++) {
      raise(step, guess, "the newest load and two thirds more");
    }
  }

  /** Covers the events of the calendar, which only the forecast knows. */
  void forEvents() {
    TimeGrid grid = task.window().grid();
    CalendarCursor calendar = task.past().calendar().cursor();
    double now = calendar.multiplier(grid.endEpochSecond());
    for (int step = 0; step < needed.length; step++) {
      if (calendar.multiplier(grid.epochSecondAt(grid.length() + step)) > now) {
        raise(step, task.medians()[step], "an event of the calendar");
      }
    }
  }

  /**
   * Allows no replica after a quarter of an hour without requests, in the steps for which none are
   * expected.
   *
   * @param peak highest load of the last two weeks, requests per second
   */
  void noneWhileIdle(double peak) {
    double[] rates = task.window().requestsPerSecond();
    int from = rates.length - Math.max(1, IDLE_SECONDS / task.window().grid().stepSeconds());
    boolean idle =
        from >= 0 && Arrays.stream(rates, from, rates.length).allMatch(rate -> rate == 0);
    for (int step = 0; idle && step < needed.length; step++) {
      boolean expected = jumps[step] > 0 || task.medians()[step] > NO_LOAD * peak;
      if (!expected && needed[step] <= task.perReplica()) {
        needed[step] = 0;
        grounds[step] = "no request for 15 minutes";
      }
    }
  }

  private void raise(int step, double requestsPerSecond, String why) {
    if (requestsPerSecond > needed[step]) {
      needed[step] = requestsPerSecond;
      grounds[step] = why;
    }
  }

  Headroom headroom(Promise promise, String budgetRemark, double[] unservedByDay) {
    return new Headroom(needed, promise, List.of(grounds), budgetRemark, unservedByDay);
  }
}
