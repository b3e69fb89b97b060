package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.forecast.CalendarCursor;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The load that replicas must be able to serve in each step of one answer, with its grounds. It
 * begins as a rule asks, and each method applies one exception.
 */
final class RequiredCapacity {

  /** While the rules still learn, the load is at most this share of the capacity. */
  private static final double LEARNING_UTILIZATION = 0.6;

  /** The time over which a load must have no trend; fewer points tell no trend from noise. */
  private static final int STEADY_SECONDS = 1800;

  private static final int MIN_STEADY_POINTS = 15;
  private static final double MAX_TOLERANCE = 0.1;
  private static final double MAX_SWING = 0.2;

  private static final double ROUNDING = 1e-9;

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

  /** Adds a generous headroom, because too little load is known to trust a rule. */
  void whileLearning() {
    if (task.measured().filter(Measurement::atKnee).isEmpty()) {
      raiseAll(
          StabilizationWindow.ofLoad(task.window()) / LEARNING_UTILIZATION,
          "the newest load and two thirds more");
      return;
    }
    double factor = Math.max(1, usedShare() / Measurement.LEARNING_UTILIZATION);
    raiseAll(
        factor * StabilizationWindow.ofLoad(byMinutes(task.window())),
        usedShare() < 1 ? withMargin(factor) : "the newest load and a ninth more");
  }

  private static String withMargin(double factor) {
    return factor > 1
        ? "the newest load and %d %% more".formatted((int) Math.ceil(100 * (factor - 1) - ROUNDING))
        : "the newest load";
  }

  private void raiseAll(double requestsPerSecond, String why) {
    for (int step = 0; step < needed.length; step++) {
      raise(step, requestsPerSecond, why);
    }
  }

  private double usedShare() {
    return task.measured().map(Measurement::usedShare).orElse(1.0);
  }

  /** Adds the margin that lost requests ask for, as a share of the load. */
  void afterLosses(double margin) {
    if (margin > 0) {
      double factor = usedShare() * (1 + margin);
      leastRoom = factor * StabilizationWindow.ofLoad(byMinutes(task.window()));
      String cause = task.ofCpu() ? "work was above the ceiling" : "requests were lost";
      raiseAll(leastRoom, withMargin(factor) + (factor > 1 ? ", because " + cause : ""));
    }
  }

  /**
   * Returns the moving mean of a minute. A margin on the highest step would come on top of its
   * noise.
   */
  private static LoadWindow byMinutes(LoadWindow window) {
    double[] rates = MetricsWindow.filled(window.requestsPerSecond());
    int points = Math.max(1, 60 / window.grid().stepSeconds());
    double[] means = new double[rates.length];
    Arrays.setAll(
        means, i -> i < points ? rates[i] : StatUtils.sum(rates, i + 1 - points, points) / points);
    return new LoadWindow(window.grid(), means);
  }

  /**
   * Keeps a replica that is spare only by noise: while the load has no trend, a need within two
   * usual changes of the load, and at most a tenth, of the next higher count stays at that count.
   */
  void whileSteady() {
    int stepSeconds = task.window().grid().stepSeconds();
    int points = Math.min(task.window().length(), STEADY_SECONDS / stepSeconds);
    if (points < MIN_STEADY_POINTS) {
      return;
    }
    int length = task.window().length();
    LoadWindow recent =
        new LoadWindow(
            task.window().grid().part(length - points, length),
            Arrays.copyOfRange(task.window().requestsPerSecond(), length - points, length));
    double level = recent.recentMean(points);
    double tolerance = Math.min(MAX_TOLERANCE, 2 * recent.meanChange() / level);
    double fewer = (task.running() - 1) * task.perReplica();
    // The mean of few points is noisy, and must fall further to show a trend.
    int newest = points / 4;
    double fall = tolerance / Math.min(3, Math.sqrt(newest));
    boolean steady = recent.recentMean(newest) >= (1 - fall) * level;
    for (int step = 0; steady && step < needed.length; step++) {
      if (needed[step] <= fewer) {
        double tolerated = (1 + tolerance) * needed[step];
        raise(
            step,
            tolerated > fewer ? Math.min(tolerated, fewer + task.perReplica()) : 0,
            "a steady load and its noise");
      }
    }
  }

  /**
   * Keeps the running replicas for a load that has fallen by no more than it has lately bounced
   * back.
   */
  void whileSwinging() {
    double swing = Math.min(MAX_SWING, Swing.of(task.window()));
    for (int step = 0; step < needed.length; step++) {
      double kept = Math.min(task.running() * task.perReplica(), (1 + swing) * needed[step]);
      raise(
          step, task.countFor(kept) > task.countFor(needed[step]) ? kept : 0, "a load that swings");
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
    int seconds = task.window().grid().stepSeconds();
    boolean idle =
        rates.length >= Idleness.SECONDS / seconds
            && Arrays.stream(Idleness.recentRates(rates, seconds)).allMatch(rate -> rate == 0);
    for (int step = 0; idle && step < needed.length; step++) {
      boolean expected = spikes[step] > 0 || Idleness.isExpected(task.medians()[step], peak);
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

  Headroom headroom(SloStatus slo, String budgetRemark, double[] unservedByDay) {
    return new Headroom(needed, slo, List.of(grounds), budgetRemark, unservedByDay, leastRoom);
  }
}
