package io.productify.optimizer.learn.cpu;

import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.RequestCost;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.LongStream;
import org.apache.commons.math3.stat.descriptive.rank.Median;

/**
 * The line that the CPU of a workload has followed in the last days:
 *
 * <pre>
 *   cores = cpuSeconds * requests per second + idleCores * replicas
 * </pre>
 *
 * <p>It has the least median error, and each few hours have a cost of their own. So neither
 * expensive hours nor a release bend it.
 *
 * @param cpuSeconds the usual CPU of a request; 0 if the CPU does not follow the requests
 * @param untilEpochSecond the end of the history that it was fitted to
 */
public record CostLine(double cpuSeconds, double idleCores, long untilEpochSecond) {

  public static final CostLine NONE = new CostLine(0, 0, 0);

  private static final int FITTED_SECONDS = 2 * LocalCalendar.DAY_SECONDS;
  private static final int SAME_COST_SECONDS = 3 * 3600;
  private static final int MIN_POINTS = 12;

  /** The idle use is tried in so many steps, up to the lowest use of a replica. */
  private static final int IDLE_STEPS = 16;

  /** The line must explain this share of the variance that the count alone leaves. */
  private static final double EXPLAINED = 0.7;

  private record Point(long period, double cores, double requests, double replicas) {}

  /** Returns the line of two histories; this one if they are those that it was fitted to. */
  public CostLine after(LoadHistory requests, LoadHistory cpu) {
    long until = Math.min(requests.grid().endEpochSecond(), cpu.grid().endEpochSecond());
    if (until == untilEpochSecond) {
      return this;
    }
    List<Point> points =
        LongStream.iterate(until, at -> at > until - FITTED_SECONDS, at -> at - cpu.stepSeconds())
            .limit(cpu.length())
            .mapToObj(
                at ->
                    new Point(
                        at / SAME_COST_SECONDS, cpu.at(at), requests.at(at), cpu.replicas().at(at)))
            .filter(point -> point.cores > 0 && point.requests > 0 && point.replicas > 0)
            .toList();
    return points.size() < MIN_POINTS ? new CostLine(0, 0, until) : fitted(points, until);
  }

  private static CostLine fitted(List<Point> points, long until) {
    Collection<List<Point>> periods =
        points.stream().collect(Collectors.groupingBy(Point::period)).values();
    double lowest = points.stream().mapToDouble(one -> one.cores / one.replicas).min().orElse(0);
    double idle = 0;
    double least = Double.POSITIVE_INFINITY;
    for (int step = 0; step < IDLE_STEPS; step++) {
      double tried = lowest * step / IDLE_STEPS;
      double error = error(periods, tried, Point::requests);
      idle = error < least ? tried : idle;
      least = Math.min(least, error);
    }
    boolean follows = least < Math.sqrt(1 - EXPLAINED) * error(periods, 0, Point::replicas);
    return new CostLine(follows ? slope(points, idle, Point::requests) : 0, idle, until);
  }

  /** Returns the median share by which a line through the idle use misses the CPU. */
  private static double error(
      Collection<List<Point>> periods, double idle, ToDoubleFunction<Point> cause) {
    DoubleStream.Builder errors = DoubleStream.builder();
    for (List<Point> period : periods) {
      double slope = slope(period, idle, cause);
      period.forEach(
          one ->
              errors.add(
                  Math.abs(
                      1 - (slope * cause.applyAsDouble(one) + idle * one.replicas) / one.cores)));
    }
    return new Median().evaluate(errors.build().toArray());
  }

  private static double slope(List<Point> points, double idle, ToDoubleFunction<Point> cause) {
    return new Median()
        .evaluate(
            points.stream()
                .mapToDouble(one -> (one.cores - idle * one.replicas) / cause.applyAsDouble(one))
                .toArray());
  }

  public boolean follows() {
    return cpuSeconds > 0;
  }

  /**
   * Returns the CPU of a request in the last minutes; empty if the line is none, or the count has
   * changed.
   *
   * @param requests the load and its response times
   */
  public Optional<RequestCost.Reading> newest(CpuWindow cpu, MetricsWindow requests) {
    double[] rates = requests.column(Series.REQUEST_RATE).orElseThrow();
    int step = cpu.grid().stepSeconds();
    int points = Math.max(1, 2 * Conditions.SETTLING_SECONDS / step);
    double work = 0;
    double idle = 0;
    double counted = 0;
    int known = 0;
    for (int back = 1;
        back <= Math.min(points, Math.min(rates.length, cpu.grid().length()));
        back++) {
      int point = cpu.grid().length() - back;
      double rate = rates[rates.length - back];
      if (cpu.steadyCores(point) >= 0 && rate >= 0) {
        work += cpu.serving(point) * (cpu.steadyCores(point) - idleCores);
        idle += cpu.serving(point) * idleCores;
        counted += rate;
        known++;
      }
    }
    return follows() && 2 * known >= points && counted > 0
        ? Optional.of(
            new RequestCost.Reading(
                work > idle ? work / counted : Double.POSITIVE_INFINITY,
                cpuSeconds,
                counted * step,
                new WindowMeans(requests).of(Series.RESPONSE_TIME, points * step)))
        : Optional.empty();
  }
}
