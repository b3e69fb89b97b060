package io.productify.optimizer.tools.calibrate.estimate;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Stretches of a history in which the count did not change. Each lasts one minute, or four points
 * if that is longer.
 *
 * <p>A stretch is used if all its points are known and the count is constant from the minute before
 * it to the minute after it. Close to a change, replicas that start or stop are counted but serve
 * no load. The mean over at least four points evens out that load, processor and count are measured
 * at slightly different times.
 *
 * @param seconds length of each stretch
 * @param used stretches that are used, in the order of time
 * @param missing number of stretches with an unknown point or without a replica
 * @param changing number of stretches left out because the count changed in or near them
 */
public record SteadyStretches(int seconds, List<Stretch> used, int missing, int changing) {

  private static final int SECONDS_PER_MINUTE = 60;
  private static final int LEAST_POINTS = 4;

  /** Returns the number of all stretches. */
  public int all() {
    return used.size() + missing + changing;
  }

  /** Cuts a history into stretches; an incomplete one at its end is ignored. */
  static SteadyStretches of(UsageHistory history) {
    int step = history.grid().stepSeconds();
    int minute = (SECONDS_PER_MINUTE + step - 1) / step;
    int points = Math.max(LEAST_POINTS, minute);
    Optional<double[]> rate = history.column(Usage.REQUEST_RATE);
    Optional<double[]> processor = history.column(Usage.PROCESSOR);
    Optional<double[]> replicas = history.column(Usage.MEASURED);
    if (rate.isEmpty() || processor.isEmpty() || replicas.isEmpty()) {
      return new SteadyStretches(points * step, List.of(), history.grid().length() / points, 0);
    }
    double[] response = history.column(Usage.RESPONSE_SECONDS).orElseGet(() -> new double[0]);
    Columns columns = new Columns(rate.get(), processor.get(), replicas.get(), response);
    return columns.cut(history.grid(), points, minute);
  }

  /** Columns of the history. Response times may be empty. */
  private record Columns(double[] rate, double[] processor, double[] replicas, double[] response) {

    SteadyStretches cut(TimeGrid grid, int points, int margin) {
      List<Stretch> used = new ArrayList<>();
      int missing = 0;
      int changing = 0;
      for (int from = 0; from + points <= grid.length(); from += points) {
        if (!known(from, from + points)) {
          missing++;
        } else if (!steady(replicas[from], from - margin, from + points + margin)) {
          changing++;
        } else {
          used.add(mean(grid.epochSecondAt(from), from, points));
        }
      }
      return new SteadyStretches(points * grid.stepSeconds(), List.copyOf(used), missing, changing);
    }

    private boolean known(int from, int end) {
      boolean known = true;
      for (int i = from; i < end; i++) {
        known &= rate[i] >= 0 && processor[i] >= 0 && replicas[i] >= 1;
      }
      return known;
    }

    /** An unknown count near the stretch is not a change. */
    private boolean steady(double count, int from, int end) {
      boolean steady = true;
      for (int i = Math.max(0, from); i < Math.min(end, replicas.length); i++) {
        steady &= Double.isNaN(replicas[i]) || replicas[i] == count;
      }
      return steady;
    }

    private Stretch mean(long epochSecond, int from, int points) {
      double requests = 0;
      double used = 0;
      double answered = 0;
      double work = 0;
      for (int i = from; i < from + points; i++) {
        requests += rate[i];
        used += processor[i];
        if (i < response.length && response[i] >= 0) {
          answered += rate[i];
          work += rate[i] * response[i];
        }
      }
      return new Stretch(
          epochSecond,
          used / points,
          requests / points / replicas[from],
          answered > 0 ? work / answered : Double.NaN);
    }
  }
}
