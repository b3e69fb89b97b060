package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * The CPU of a workload's replicas in a window, and the load that it shows.
 *
 * <p>The sum of all replicas has the burn of those that start and the slow work of cold ones. The
 * mean of the warm replicas times the count that surely serves has neither, but may lack work. So
 * the load rises only with that product, and falls only with the sum.
 */
public final class CpuWindow {

  /** A rate shows a new count within this time. */
  private static final int LAG_SECONDS = 45;

  /** The series of a replica that has ended are gone within this time. */
  private static final int LINGER_SECONDS = 90;

  /** A point is the mean of this time, as a request rate is. */
  private static final int MEAN_SECONDS = 30;

  /** A point of the history is the mean of this time. */
  private static final int BURST_SECONDS = 300;

  /**
   * A replica that is busier than this has work of its own, which more replicas would not share.
   */
  private static final double MAX_IMBALANCE = 2;

  private final MetricsWindow window;
  private final int running;
  private final double[] warm;
  private final double[] measured;
  private final double[] fewest;
  private final double[] most;

  /**
   * @param running the replicas that the caller counts
   * @param startupSeconds without series of readiness, a replica serves from this age on
   */
  public CpuWindow(MetricsWindow window, int running, int startupSeconds) {
    this.window = window;
    this.running = running;
    this.warm = column(Series.WARM_CPU);
    this.measured = column(Series.MEASURED_REPLICAS);
    double[] ready = column(Series.READY_REPLICAS);
    double[] serving = new double[ready.length];
    Arrays.setAll(
        serving,
        i -> ready[i] > 0 ? ready[i] : extreme(measured, i - points(startupSeconds), i, Math::min));
    this.fewest = new double[ready.length];
    this.most = new double[ready.length];
    for (int i = 0; i < ready.length; i++) {
      int from = i - points(LAG_SECONDS);
      int until = i + points(LINGER_SECONDS);
      boolean newest = until >= ready.length;
      fewest[i] = Math.min(extreme(serving, from, until, Math::min), newest ? running : serving[i]);
      most[i] =
          ready[i] > 0
              ? extreme(serving, from, i + points(MEAN_SECONDS), Math::max)
              : Math.max(extreme(measured, from, i, Math::max), newest ? running : 0);
    }
  }

  private double[] column(Series series) {
    return window.column(series).orElseGet(grid()::missing);
  }

  private int points(int seconds) {
    return (seconds + grid().stepSeconds() / 2) / grid().stepSeconds();
  }

  /** Combines the known values of some points, both ends included. */
  private static double extreme(double[] values, int from, int to, DoubleBinaryOperator choice) {
    double found = Double.NaN;
    for (int i = Math.max(0, from); i <= Math.min(to, values.length - 1); i++) {
      if (!Double.isNaN(values[i])) {
        found = Double.isNaN(found) ? values[i] : choice.applyAsDouble(found, values[i]);
      }
    }
    return found;
  }

  public TimeGrid grid() {
    return window.grid();
  }

  /** Returns the window with the load in place of the sum of all replicas. */
  public MetricsWindow withLoad() {
    double[] all = column(Series.REQUEST_RATE);
    double[] low = new double[all.length];
    double[] high = new double[all.length];
    double[] withoutWarm = new double[all.length];
    double[] sharing = sharing();
    for (int i = 0; i < all.length; i++) {
      high[i] = most[i] > measured[i] ? all[i] * most[i] / measured[i] : all[i];
      // Without a warm replica the sum is the load, once no rate can show a start any more.
      withoutWarm[i] = fewest[i] >= measured[i] && Double.isNaN(warm[i]) ? high[i] : 0 * high[i];
      low[i] =
          warm[i] >= 0
              ? Math.min(high[i], warm[i] * sharing[i])
              : Math.min(high[i], extreme(withoutWarm, i - points(LAG_SECONDS), i, Math::min));
    }
    return window.with(Series.REQUEST_RATE, loadBetween(means(low), means(high))).with(quality());
  }

  /**
   * Returns the replicas that shared the work. Readiness may miss a restart between two scrapes,
   * and replicas that an overload has made unready still work.
   */
  private double[] sharing() {
    double[] restarts = column(Series.RESTARTS);
    double[] starting = column(Series.STARTING_REPLICAS);
    double[] limitShares = column(Series.LIMIT_SHARE);
    double[] unready = column(Series.UNREADY_REPLICAS);
    double[] sharing = fewest.clone();
    for (int i = 0; i < sharing.length; i++) {
      int until = i + points(LAG_SECONDS);
      double away =
          Math.min(extreme(restarts, i, until, Math::max), extreme(starting, i, until, Math::max));
      sharing[i] = measured[i] - away < fewest[i] ? Math.max(0, measured[i] - away) : fewest[i];
      sharing[i] += unready[i] > 0 && limitShares[i] >= Resource.FULL ? unready[i] : 0;
    }
    return sharing;
  }

  /** Returns at each point the value between two bounds that is nearest to the one before. */
  public static double[] loadBetween(double[] low, double[] high) {
    double[] load = new double[low.length];
    double last = Double.NaN;
    for (int i = 0; i < load.length; i++) {
      double first = low[i] > 0 ? low[i] : high[i];
      load[i] = Double.isNaN(last) ? first : Math.max(low[i], Math.min(last, high[i]));
      last = Double.isNaN(load[i]) ? last : load[i];
    }
    return load;
  }

  /**
   * Returns a window of gauges, whose readings cover only a moment, with the median of each three.
   */
  public static MetricsWindow withoutOddReadings(MetricsWindow read) {
    MetricsWindow steady = read;
    for (Series series : List.of(Series.REQUEST_RATE, Series.WARM_CPU)) {
      double[] values = read.column(series).orElseGet(read.grid()::missing);
      double[] medians = values.clone();
      for (int i = 2; i < values.length; i++) {
        double median =
            Math.max(
                Math.min(values[i - 2], values[i - 1]),
                Math.min(Math.max(values[i - 2], values[i - 1]), values[i]));
        medians[i] = Double.isNaN(median) ? values[i] : median;
      }
      steady = steady.with(series, medians);
    }
    return steady;
  }

  private double[] means(double[] values) {
    double[] means = new double[values.length];
    Arrays.setAll(means, i -> Double.isNaN(values[i]) ? values[i] : mean(values, i));
    return means;
  }

  private double mean(double[] values, int point) {
    return meanOf(values, point + 1 - Math.max(1, points(MEAN_SECONDS)), point + 1);
  }

  private static double meanOf(double[] values, int from, int until) {
    double sum = 0;
    int known = 0;
    for (int i = Math.max(0, from); i < until; i++) {
      sum += Double.isNaN(values[i]) ? 0 : values[i];
      known += Double.isNaN(values[i]) ? 0 : 1;
    }
    return sum / known;
  }

  private DataQuality quality() {
    double count = newest(measured).orElse(0);
    if (count < running) {
      return DataQuality.of(
          DataQuality.Defect.ESTIMATED,
          "the CPU of %d of %d replicas is measured".formatted(Math.round(count), running));
    }
    double[] all = column(Series.REQUEST_RATE);
    // Replicas that use nothing at all have no mean either.
    boolean rest =
        all.length > points(BURST_SECONDS)
            && Arrays.stream(all, all.length - points(BURST_SECONDS), all.length)
                .allMatch(use -> use == 0);
    return warmCores().isEmpty() && !rest
        ? DataQuality.of(DataQuality.Defect.ESTIMATED, "no replica is warm yet")
        : DataQuality.COMPLETE;
  }

  /** Returns the last value, unless it is older than late samples explain. */
  private OptionalDouble newest(double[] values) {
    int last = values.length - 1;
    double value = extreme(values, last - points(LAG_SECONDS), last, (earlier, later) -> later);
    return Double.isNaN(value) ? OptionalDouble.empty() : OptionalDouble.of(value);
  }

  /** Returns the cores of a warm replica now. */
  public OptionalDouble warmCores() {
    return newest(warm).isPresent() && mean(warm, warm.length - 1) >= 0
        ? OptionalDouble.of(mean(warm, warm.length - 1))
        : newest(warm);
  }

  /** Returns the fewest cores that a warm replica has had in the last points; 0 without any. */
  public double lastingCores() {
    double lowest = extreme(warm, warm.length - points(LAG_SECONDS), warm.length - 1, Math::min);
    return lowest > 0 ? lowest : 0;
  }

  /**
   * Returns the usual cores of a warm replica, with a percentile of its bursts above five minutes.
   */
  double burstingCores(double percentile) {
    int points = points(BURST_SECONDS);
    double[] bursts =
        IntStream.range(points, warm.length)
            .mapToDouble(i -> mean(warm, i) - meanOf(warm, i - points, i))
            .toArray();
    double cores = new Median().evaluate(warm) + new Percentile().evaluate(bursts, percentile);
    return cores > 0 ? cores : 0;
  }

  /**
   * Returns the cores of a warm replica at a point at which the count is sure; else {@code NaN}.
   */
  double steadyCores(int point) {
    return fewest[point] == most[point] ? warm[point] : Double.NaN;
  }

  /** Returns those cores at each point. */
  public double[] steadyCores() {
    return IntStream.range(0, warm.length).mapToDouble(this::steadyCores).toArray();
  }

  /** Returns the replicas that surely served at a point. */
  double serving(int point) {
    return fewest[point];
  }

  /** Returns the replicas whose work the newest rates surely show. */
  public int serving() {
    return (int) newest(fewest).orElse(0);
  }

  /** Returns the replicas that get requests, where a series tells their readiness. */
  public Outcomes.Replicas ready() {
    return new Outcomes.Replicas(
        newest(column(Series.READY_REPLICAS)).stream().mapToInt(count -> (int) count).findAny(),
        OptionalInt.empty(),
        OptionalDouble.empty());
  }

  /** Returns a load without the cores that each of its replicas uses when it is idle. */
  public double[] work(double[] load, double idleCores) {
    double[] work = load.clone();
    for (int i = 0; idleCores > 0 && i < work.length; i++) {
      double replicas =
          warm[i] > 0 ? Math.max(fewest[i], Math.min(most[i], load[i] / warm[i])) : fewest[i];
      work[i] = Math.max(0, load[i] - idleCores * replicas);
    }
    return work;
  }

  /** Returns the cores that the caller reports, or else those of the series. */
  public Optional<Double> request(Optional<Allocation> reported) {
    return reported.map(Allocation::cores).filter(cores -> cores > 0).or(this::request);
  }

  /** Returns the request of a replica, cores. */
  public Optional<Double> request() {
    return window.median(Series.CPU_REQUEST, 1).or(() -> window.level(Series.CPU_REQUEST));
  }

  /**
   * Returns the cores of a request without the room of idle sidecars. A higher request than the
   * series have counts only once no replica starts, because a release may have added a sidecar.
   */
  public double usable(double request) {
    boolean starts = newest(column(Series.STARTING_REPLICAS)).orElse(0) > 0;
    double growth = starts ? 1 : Math.max(1, request / request().orElse(request));
    return window
        .median(Series.USABLE_CPU_REQUEST, 1)
        .or(() -> window.level(Series.USABLE_CPU_REQUEST))
        .map(cores -> Math.min(request, cores * growth))
        .orElse(request);
  }

  /** Returns the limit of a replica, cores; infinite without one. */
  public double limit() {
    return newest(column(Series.CPU_LIMIT)).orElse(Double.POSITIVE_INFINITY);
  }

  /** Returns the CPU of the busiest replica in the last minutes, as a multiple of the mean. */
  public double imbalance() {
    double seen = window.median(Series.IMBALANCE, Math.max(1, points(BURST_SECONDS))).orElse(1.0);
    return Math.max(1, Math.min(MAX_IMBALANCE, seen));
  }

  /** Returns the share of a limit that the mean replica may use while the busiest is not full. */
  public double highestShare() {
    return Math.min(Resource.HIGHEST_UTILIZATION, Resource.FULL / imbalance());
  }

  /** Returns the share of its limit that the fullest container has used in the last two samples. */
  public double limitShare() {
    double[] shares = column(Series.LIMIT_SHARE);
    int last = shares.length - 1;
    double share = extreme(shares, last + 1 - Math.max(1, points(MEAN_SECONDS)), last, Math::min);
    return Double.isNaN(share) ? newest(shares).orElse(0) : share;
  }

  /** Tells whether the warm replicas are at a limit, so that they may hide a part of the load. */
  public boolean isFull() {
    return limitShare() >= Resource.FULL;
  }
}
