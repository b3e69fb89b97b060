package io.productify.optimizer.tools.report.size;

import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * The cores that one container uses at the rate of its replica: a fixed part, and a part for each
 * request. Neither depends on the size or the count, so advice that is applied does not feed
 * itself.
 *
 * <p>The line goes through the quietest and the busiest hours of the whole service. A regression
 * would find no slope under an HPA, which adds replicas whenever requests are dearer.
 *
 * @param fixed 0 unless the rate of a replica has varied enough to show it
 * @param idle the most that a replica without requests may use
 */
public record CpuUse(double fixed, double perRequest, double idle) {

  private static final int FEWEST_HOURS = 48;

  /** The quietest and the busiest hours are each this share of all. */
  private static final double EXTREME = 0.1;

  /** Rates that differ by a smaller factor tell no slope from noise. */
  private static final double LEAST_RANGE = 1.5;

  /** The line is raised to this percentile of the hours, for those with dearer requests. */
  private static final double DEAR_HOURS = 90;

  /** It is also raised to the newest hours, in which a release may have made requests dearer. */
  private static final int NEWEST_HOURS = 3;

  private record Hour(double load, double rate, double cores) {}

  /**
   * Fits the line; it is {@code NaN} with too few hours.
   *
   * @param load of all replicas, by the hour
   * @param replicas by the hour
   * @param countsRequests false if the load is the CPU itself, which shows no fixed part
   */
  public static CpuUse of(
      Container container, double[] load, IntToDoubleFunction replicas, boolean countsRequests) {
    List<Hour> hours =
        IntStream.range(0, load.length)
            .mapToObj(hour ->
                new Hour(
                    load[hour],
                    load[hour] / replicas.applyAsDouble(hour),
                    container.at(Measure.CORES, hour) / replicas.applyAsDouble(hour)))
            .filter(hour -> Double.isFinite(hour.rate + hour.cores))
            .toList();
    if (hours.size() < FEWEST_HOURS) {
      return new CpuUse(Double.NaN, Double.NaN, Double.NaN);
    }
    List<Hour> ascending = hours.stream().sorted(Comparator.comparingDouble(Hour::load)).toList();
    int extreme = (int) (EXTREME * hours.size());
    Hour quiet = mean(ascending.subList(0, extreme));
    Hour busy = mean(ascending.reversed().subList(0, extreme));
    if (!(busy.rate > 0)) {
      return new CpuUse(Double.NaN, Double.NaN, Double.NaN);
    }
    boolean varies = countsRequests && busy.rate >= LEAST_RANGE * quiet.rate;
    double proportional = busy.cores / busy.rate;
    double slope =
        varies
            ? Math.clamp((busy.cores - quiet.cores) / (busy.rate - quiet.rate), 0, proportional)
            : proportional;
    double fixed = Math.max(0, busy.cores - slope * busy.rate);
    double dear = dearness(hours, new CpuUse(fixed, slope, 0), busy.cores);
    return new CpuUse(dear * fixed, dear * slope, varies ? dear * fixed : quiet.cores);
  }

  /** An excess counts as a share of the busy use, so that the noise of a night raises little. */
  private static double dearness(List<Hour> hours, CpuUse line, double busyCores) {
    double[] ratios =
        hours.stream()
            .mapToDouble(hour ->
                1 + (hour.cores - line.at(hour.rate)) / Math.max(line.at(hour.rate), busyCores / 4))
            .map(ratio -> Double.isFinite(ratio) ? ratio : 1)
            .toArray();
    double newest =
        new Percentile(50)
            .evaluate(Arrays.copyOfRange(ratios, ratios.length - NEWEST_HOURS, ratios.length));
    return Math.max(1, Math.max(newest, new Percentile(DEAR_HOURS).evaluate(ratios)));
  }

  private static Hour mean(List<Hour> hours) {
    ToDoubleFunction<ToDoubleFunction<Hour>> mean =
        value -> hours.stream().mapToDouble(value).average().orElseThrow();
    return new Hour(
        mean.applyAsDouble(Hour::load),
        mean.applyAsDouble(Hour::rate),
        mean.applyAsDouble(Hour::cores));
  }

  /** Returns the use of the containers of a replica together. */
  public static CpuUse sum(List<CpuUse> all) {
    return all.stream()
        .filter(CpuUse::isKnown)
        .reduce(
            new CpuUse(0, 0, 0),
            (one, other) ->
                new CpuUse(
                    one.fixed + other.fixed,
                    one.perRequest + other.perRequest,
                    one.idle + other.idle));
  }

  public boolean isKnown() {
    return Double.isFinite(fixed + perRequest);
  }

  public double at(double rate) {
    return fixed + perRequest * rate;
  }

  /** Returns the use at a rate. Below a served rate, a part that may be fixed does not fall. */
  public double atMost(double rate, double served) {
    return rate < served
        ? Math.max(at(rate), idle + (at(served) - idle) * rate / served)
        : at(rate);
  }

  /** Returns the rate at which it uses some cores; infinite if requests take none. */
  public double rateAt(double cores) {
    return perRequest > 0 ? (cores - fixed) / perRequest : Double.POSITIVE_INFINITY;
  }
}
