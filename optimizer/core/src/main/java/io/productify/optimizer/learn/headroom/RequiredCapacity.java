package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;

/**
 * The load that replicas must be able to serve in each step of one answer, with its grounds. It
 * begins as a rule asks, and each method applies one exception.
 */
final class RequiredCapacity {

  /** The time over which a load must have no trend; fewer points tell no trend from noise. */
  private static final int STEADY_SECONDS = 1800;

  private static final int MIN_STEADY_POINTS = 15;
  private static final double MAX_TOLERANCE = 0.1;
  private static final double MAX_SWING = 0.2;

  private final HeadroomTask task;
  private final double[] needed;
  private final String[] grounds;
  private final double[] spikes;
  private double leastRoom;

  RequiredCapacity(HeadroomTask task, ReferenceLoads references, HeadroomRule rule) {
    this.task = task;
    this.needed = new double[references.steps()];
    this.grounds = new String[references.steps()];
    this.spikes = references.spikes();
    for (int step = 0; step < needed.length; step++) {
      needed[step] = Math.max(Double.MIN_NORMAL, references.need(rule, step));
      grounds[step] = references.grounds(rule, step);
    }
  }

  /** Raises each step to the recent load with a margin. The rule's own headroom is not added. */
  void withMargin(Margin margin) {
    leastRoom = margin.afterLosses();
    for (int step = 0; step < needed.length; step++) {
      raise(step, margin.requestsPerSecond(), margin.grounds());
    }
  }

  /**
   * Keeps running and starting replicas that are spare only by noise, or by a swing of the load.
   * The larger of the two tolerances counts.
   */
  void withHysteresis() {
    int desired = task.replicas().desired();
    double noise = steadyTolerance();
    double swing = task.hasLossMargin() ? Math.min(MAX_SWING, Swing.of(task.window())) : 0;
    for (int step = 0; step < needed.length; step++) {
      double kept =
          Math.min(desired * task.perReplica(), (1 + Math.max(noise, swing)) * needed[step]);

      // Noise alone keeps only the last replica, so that a larger fall ends at the need.
      int least = Math.max(task.countFor(needed[step]), noise > swing ? desired - 1 : 0);
      raise(
          step,
          task.countFor(kept) > least ? kept : 0,
          noise > swing ? "a steady load and its noise" : "a load that swings");
    }
  }

  /**
   * Keeps starting replicas that are needed before others could start. An engine takes them to
   * arrive at the end of the startup delay, and would cancel them for a need that is over by then.
   */
  void withStartingReplicas() {
    int first = Math.min(task.startupSteps(), needed.length - 1);
    for (int step = 0; step < first && task.replicas().desired() > task.running(); step++) {
      raise(
          first,
          Math.min(task.replicas().desired() * task.perReplica(), needed[step]),
          grounds[step]);
    }
  }

  /** Returns two usual changes of the load, as a share of at most a tenth; 0 while it falls. */
  private double steadyTolerance() {
    int length = task.window().length();
    int points = Math.min(length, STEADY_SECONDS / task.window().grid().stepSeconds());
    if (points < MIN_STEADY_POINTS) {
      return 0;
    }
    LoadWindow recent =
        new LoadWindow(
            task.window().grid().part(length - points, length),
            Arrays.copyOfRange(task.window().requestsPerSecond(), length - points, length));
    double level = recent.recentMean(points);
    double tolerance = Math.min(MAX_TOLERANCE, 2 * recent.meanChange() / level);
    // The mean of few points is noisy, and must fall further to show a trend.
    int newest = points / 4;
    double fall = tolerance / Math.min(3, Math.sqrt(newest));
    return recent.recentMean(newest) >= (1 - fall) * level ? tolerance : 0;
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
   * Allows no replica after the idle time without requests, in the steps for which none are
   * expected.
   *
   * @param peak highest load of the last two weeks, requests per second
   */
  void noneWhileIdle(double peak) {
    double[] rates = task.window().requestsPerSecond();
    int seconds = task.window().grid().stepSeconds();
    Idleness idleness = task.pace().idleness();
    boolean idle =
        (idleness.isStated() || rates.length >= idleness.seconds() / seconds)
            && Arrays.stream(idleness.recentRates(rates, seconds)).allMatch(rate -> rate == 0);
    for (int step = 0; idle && step < needed.length; step++) {
      boolean expected = spikes[step] > 0 || idleness.isExpected(task.medians()[step], peak);
      if (!expected && (idleness.isStated() || needed[step] <= task.perReplica())) {
        needed[step] = 0;
        grounds[step] = idleness.grounds();
      }
    }
  }

  private void raise(int step, double requestsPerSecond, String why) {
    if (requestsPerSecond > needed[step]) {
      needed[step] = requestsPerSecond;
      grounds[step] = why;
    }
  }

  Headroom headroom(SloStatus slo, String budgetRemark, double[] unservedByDay) {
    return new Headroom(needed, slo, List.of(grounds), budgetRemark, unservedByDay, leastRoom);
  }
}
