package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Optional;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.descriptive.DescriptiveStatistics;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * The past of one service in steps of five minutes. A step counts only if both its load and its
 * replicas are known.
 */
record ServiceHistory(UsageHistory usage) {

  static final int STEP_SECONDS = LatencyCapacity.STEP_SECONDS;
  static final int DAY = 86_400 / STEP_SECONDS;
  static final int WEEK = 7 * DAY;

  /** No workload has so many replicas, so a higher sample is false. */
  static final int MAX_REPLICAS = 10_000;

  /** The fewest whose median leaves out one that waited for a node. */
  private static final int MIN_SCALE_UPS = 3;

  /** If fewer of the replicas report than this share of the usual ones, the load is only a part. */
  private static final double PARTIAL = 0.8;

  /** Usual servers take so many requests at once; more must have been seen. */
  private static final double USUAL_WORKERS = 100;

  /** The busiest steps are those from this percentile on. */
  private static final double BUSIEST = 95;

  /**
   * Responses that take this much longer at the busiest steps have begun to wait. It is twice the
   * noise of a week.
   */
  private static final double WAITING = 1.04;

  /** Returns a history from its first known step on; empty if it has none. */
  static Optional<ServiceHistory> of(UsageHistory read) {
    IntToDoubleFunction reporting =
        step -> read.at(Usage.SERVING, step) / read.at(Usage.RUNNING, step);
    double fewestReporting = PARTIAL * new ServiceHistory(read).percentile(50, reporting);
    ServiceHistory valid =
        new ServiceHistory(
            read.with(
                    Usage.REQUEST_RATE,
                    step ->
                        bordersGap(read, step) || reporting.applyAsDouble(step) < fewestReporting
                            ? Double.NaN
                            : read.at(Usage.REQUEST_RATE, step))
                .with(
                    Usage.RUNNING,
                    step ->
                        read.at(Usage.RUNNING, step) <= MAX_REPLICAS
                            ? read.at(Usage.RUNNING, step)
                            : Double.NaN));
    ServiceHistory all =
        new ServiceHistory(
            valid.usage.with(Usage.REPLICA_RATE, step -> valid.load(step) / valid.provided(step)));
    return all.steps().boxed().findFirst().map(first -> all.last(all.length() - first));
  }

  /** A rate over a step with only some of its samples is too low. */
  private static boolean bordersGap(UsageHistory read, int step) {
    return IntStream.of(step - 1, step + 1)
        .anyMatch(next ->
            next >= 0
                && next < read.grid().length()
                && Double.isNaN(read.at(Usage.REQUEST_RATE, next)));
  }

  int length() {
    return usage.grid().length();
  }

  ServiceHistory last(int steps) {
    return part(length() - steps, length());
  }

  /** Returns the steps from one up to, but without, another, as far as it has them. */
  ServiceHistory part(int from, int until) {
    return new ServiceHistory(usage.part(Math.max(0, from), Math.min(length(), until)));
  }

  double replicaRate(int step) {
    return usage.at(Usage.REPLICA_RATE, step);
  }

  double cores(int step) {
    return usage.at(Usage.CORES, step);
  }

  /** Returns the mean time of a request, or by Little's law that of an item with its wait. */
  double responseSeconds(int step) {
    return usage.has(Usage.BACKLOG)
        ? usage.at(Usage.BACKLOG, step) / usage.at(Usage.FINISHED, step)
        : usage.at(Usage.RESPONSE_SECONDS, step);
  }

  double memoryBytes(int step) {
    return usage.at(Usage.MEMORY_BYTES, step);
  }

  /** Returns the requests in progress at one replica, by Little's law. */
  double openRequests(int step) {
    return usage.has(Usage.BACKLOG) ? Double.NaN : load(step) * responseSeconds(step) / ready(step);
  }

  /**
   * Returns the requests that a replica can hold: its exported pool, or more if it has held more.
   */
  double workers() {
    double exported = exportedWorkers();
    double size = exported > 0 ? exported : USUAL_WORKERS;
    double held = Math.rint(percentile(99, this::openRequests));
    return held > size ? held : size;
  }

  /** Returns the size of the pool on the last day; {@code NaN} if it is not exported. */
  double exportedWorkers() {
    ServiceHistory day = last(DAY);
    return day.percentile(50, step -> day.usage.at(Usage.POOL_SIZE, step));
  }

  double usualSeconds() {
    return percentile(50, this::responseSeconds);
  }

  boolean isKnown(int step) {
    return load(step) >= 0 && ready(step) >= 0;
  }

  /** Returns the steps that count. */
  IntStream steps() {
    return IntStream.range(0, length()).filter(this::isKnown);
  }

  double days() {
    return (double) steps().count() / DAY;
  }

  double load(int step) {
    return usage.at(Usage.REQUEST_RATE, step);
  }

  double ready(int step) {
    return usage.at(Usage.RUNNING, step);
  }

  /** Returns the replicas without the surge of a rollout, which no autoscaler saves. */
  double ran(int step) {
    double desired = usage.at(Usage.ASKED, step);
    return desired >= 0 ? Math.min(desired, ready(step)) : ready(step);
  }

  /**
   * Returns the replicas with those that are not ready. They may still serve, and no autoscaler
   * would have mended them.
   */
  double provided(int step) {
    double desired = usage.at(Usage.ASKED, step);
    return desired > ready(step) ? desired : ready(step);
  }

  /** Returns the replica-hours that a count makes in a week. */
  double hoursPerWeek(IntToDoubleFunction count) {
    return 7 * 24 * steps().mapToDouble(count).average().orElse(Double.NaN);
  }

  double sum(IntToDoubleFunction value) {
    return steps().mapToDouble(value).sum();
  }

  /** Returns a percentile of the known values; {@code NaN} without any. */
  double percentile(double percent, IntToDoubleFunction value) {
    return new Percentile(percent)
        .evaluate(steps().mapToDouble(value).filter(Double::isFinite).toArray());
  }

  /** Returns the median of a value in some of the steps. */
  private double medianWhere(IntPredicate counts, IntToDoubleFunction value) {
    return percentile(50, step -> counts.test(step) ? value.applyAsDouble(step) : Double.NaN);
  }

  /** Returns the median of a value in the steps in which a cause is highest. */
  double atHighest(IntToDoubleFunction cause, IntToDoubleFunction value) {
    double high = percentile(BUSIEST, cause);
    return medianWhere(step -> cause.applyAsDouble(step) >= high, value);
  }

  boolean loadDoubles() {
    return percentile(BUSIEST, this::load) >= 2 * percentile(100 - BUSIEST, this::load);
  }

  /** Each step is compared with its own day, since releases change the usual time. */
  boolean waitsAtItsPeaks() {
    // Less than one item for each worker is no line, and its time is mostly chance.
    if (percentile(99, step -> usage.at(Usage.BACKLOG, step) / ready(step)) < 1) {
      return false;
    }
    double busiest = percentile(BUSIEST, this::replicaRate);
    return atHighest(
            this::replicaRate,
            step ->
                responseSeconds(step) / part(step - DAY / 2, step + DAY / 2).secondsBelow(busiest))
        > WAITING;
  }

  /** It leaves out the quieter half, in which health checks shorten the mean. */
  private double secondsBelow(double rate) {
    double median = percentile(50, this::replicaRate);
    return medianWhere(
        step -> replicaRate(step) >= median && replicaRate(step) < rate, this::responseSeconds);
  }

  /**
   * Returns the factor by which the last hour's responses took longer than others at such a rate of
   * a replica; 1 within a tenth.
   */
  double slowdown() {
    ServiceHistory hour = last(DAY / 24);
    double rate = hour.percentile(50, hour::replicaRate);
    double factor =
        hour.percentile(50, step -> hour.usage.at(Usage.RESPONSE_SECONDS, step))
            / medianWhere(
                step -> replicaRate(step) >= rate, step -> usage.at(Usage.RESPONSE_SECONDS, step));
    return factor > 1.1 && Double.isFinite(factor) ? factor : 1;
  }

  /** Tells whether the count changes for hours on most days, as under an autoscaler. */
  boolean isAutoscaled() {
    int days = length() / DAY;
    return days
        < 2
            * IntStream.range(0, days)
                .mapToObj(day -> new ServiceHistory(usage.part(day * DAY, (day + 1) * DAY)))
                .filter(day -> day.percentile(90, day::ran) - day.percentile(10, day::ran) >= 1)
                .count();
  }

  /**
   * Returns the median startup time of the scale-ups; {@code NaN} with too few. By Little's law it
   * is the replica-seconds that were ordered and not ready, divided by the added replicas. So the
   * means of long steps show it too.
   */
  double startupSeconds() {
    DescriptiveStatistics times = new DescriptiveStatistics();
    double added = 0;
    double waited = 0;
    for (int step = 1; step < length(); step++) {
      double rise = usage.at(Usage.ASKED, step) - usage.at(Usage.ASKED, step - 1);
      double starting = usage.at(Usage.ASKED, step) - ready(step);
      if (rise > 0 || (added > 0 && starting > 0)) {
        added += Math.max(0, rise);
        waited += STEP_SECONDS * Math.max(0, starting);
      } else {
        if (Math.round(added) > 0 && waited >= 0) {
          times.addValue(waited / Math.ceil(added - 1e-9));
        }
        added = 0;
        waited = 0;
      }
    }
    return times.getN() < MIN_SCALE_UPS ? Double.NaN : times.getPercentile(50);
  }
}
