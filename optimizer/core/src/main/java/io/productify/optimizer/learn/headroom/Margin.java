package io.productify.optimizer.learn.headroom;

import static io.productify.optimizer.forecast.LocalCalendar.MINUTE_SECONDS;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.load.MetricsWindow;
import java.util.Arrays;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The least room above the recent load, whether the capacity is measured, learned or configured. It
 * is the larger of two margins, and the part of a replica that its capacity leaves unused counts
 * towards it.
 *
 * <pre>
 * lost requests                  the {@link LossMargin}
 * less than two days of load     the largest recent rise within a replica's start, at least a ninth
 * </pre>
 *
 * @param requestsPerSecond the recent load with the margin; 0 if there is none
 * @param afterLosses that with the margin of lost requests alone; 0 if they ask for none
 * @param grounds for people
 */
public record Margin(double requestsPerSecond, double afterLosses, String grounds) {

  /** Until the headroom rules have a record, the load uses at most 90 % of the capacity. */
  public static final double LEAST_WHILE_LEARNING = 1 / 9.0;

  private static final int RECENT_SECONDS = 600;
  private static final double ROUNDING = 1e-9;

  /** A step beyond so many usual changes is no noise. */
  private static final double SIGNIFICANT_CHANGES = 2;

  /**
   * @param learning whether too little load is known to trust a rule
   * @param losses the margin that lost requests ask for, as a share of the load
   */
  static Margin of(HeadroomTask task, boolean learning, double losses) {
    LoadWindow minutes = byMinutes(task.window());
    double level = StabilizationWindow.ofLoad(minutes);
    boolean queued = task.measured().filter(Measurement::queued).isPresent();
    double rise = learning && level > 0 && !queued ? rise(task, minutes) / level : 0;
    double margin = Math.max(losses, learning ? Math.max(LEAST_WHILE_LEARNING, rise) : 0);
    double factor = Math.max(learning ? 1 : 0, task.usedShare() * (1 + margin));
    String cause = "";
    if (margin == losses) {
      cause =
          task.ofCpu() ? ", because work was above the ceiling" : ", because requests were lost";
    } else if (margin == rise) {
      cause = ", in case it rises again as in the last ten minutes";
    }
    return new Margin(
        margin > 0 ? factor * level : 0,
        losses > 0 ? task.usedShare() * (1 + losses) * level : 0,
        factor > 1 + ROUNDING
            ? "the newest load and %d %% more%s"
                .formatted((int) Math.ceil(100 * (factor - 1) - ROUNDING), cause)
            : "the newest load");
  }

  /**
   * Returns the largest rise of the last ten minutes within the time from a change of the load
   * until new replicas serve. A rise fades over those minutes, and falls with the load.
   */
  private static double rise(HeadroomTask task, LoadWindow minutes) {
    double[] rates = minutes.requestsPerSecond();
    int step = minutes.grid().stepSeconds();
    int lead = task.startupSteps() + Math.max(1, task.pace().orderSteps()) + MINUTE_SECONDS / step;
    double level = StabilizationWindow.ofLoad(minutes);
    double highest = 0;
    for (int i = Math.max(1, rates.length - RECENT_SECONDS / step); i < rates.length; i++) {
      double risen = rates[i] - rates[Math.max(0, i - lead)];
      double weight = 1 - (rates.length - 1.0 - i) * step / RECENT_SECONDS;
      highest = Math.max(highest, weight * risen * (rates[i] > level ? level / rates[i] : 1));
    }
    return highest;
  }

  /**
   * Returns the moving mean of a minute, because a margin on the highest step would come on top of
   * its noise. A mean lags a steep rise, so a step counts by itself as far as it exceeds the noise.
   */
  private static LoadWindow byMinutes(LoadWindow window) {
    double[] rates = MetricsWindow.filled(window.requestsPerSecond());
    int points = Math.max(1, MINUTE_SECONDS / window.grid().stepSeconds());
    double noise = SIGNIFICANT_CHANGES * window.meanChange();
    double[] means = new double[rates.length];
    Arrays.setAll(
        means,
        i ->
            i < points
                ? rates[i]
                : Math.max(
                    rates[i] - noise, StatUtils.sum(rates, i + 1 - points, points) / points));
    return new LoadWindow(window.grid(), means);
  }
}
