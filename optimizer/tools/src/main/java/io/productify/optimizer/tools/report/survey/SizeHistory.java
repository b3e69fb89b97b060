package io.productify.optimizer.tools.report.survey;

import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.tools.report.size.CpuUse;
import io.productify.optimizer.tools.report.size.Size;
import io.productify.optimizer.tools.report.size.SizeAdvice.Resize;
import io.productify.optimizer.tools.report.size.SizeAdvice.Result;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The sizes that a workload has had beside its load, and what came of their newest change.
 *
 * @param whole empty for a workload without a count, such as a DaemonSet
 */
record SizeHistory(Containers containers, Optional<ServiceHistory> whole, LoadUnit unit) {

  private static final int STEPS_OF_AN_HOUR = HOUR_SECONDS / ServiceHistory.STEP_SECONDS;

  /** Sizes within this factor are the same. */
  private static final double SAME_SIZE = 1.05;

  int hours() {
    return containers.hours().length();
  }

  /** Returns the use of each container, by the hours before one. */
  List<CpuUse> uses(int untilHour) {
    double[] load =
        IntStream.range(0, untilHour)
            .mapToDouble(hour -> whole.map(all -> mean(all, hour, all::load)).orElse(Double.NaN))
            .toArray();
    double[] ready =
        IntStream.range(0, untilHour)
            .mapToDouble(hour -> whole.map(all -> mean(all, hour, all::ready)).orElse(Double.NaN))
            .toArray();
    return containers.all().stream()
        .map(each -> CpuUse.of(each, load, hour -> ready[hour], unit != LoadUnit.CORES))
        .toList();
  }

  /** An hour with a gap has no mean. */
  private double mean(ServiceHistory history, int hour, IntToDoubleFunction value) {
    int end = stepAfter(history, hour);
    return IntStream.range(end - STEPS_OF_AN_HOUR, end).mapToDouble(value).sum() / STEPS_OF_AN_HOUR;
  }

  /** Returns the first step after an hour. */
  private int stepAfter(ServiceHistory history, int hour) {
    return history.usage().grid().nearestIndex(containers.hours().epochSecondAt(hour)) + 1;
  }

  /** Returns the mean count in some hours. */
  double replicas(int fromHour, int untilHour) {
    return IntStream.range(fromHour, untilHour)
        .mapToDouble(hour ->
            containers.all().stream()
                .mapToDouble(each -> each.at(Measure.REPLICAS, hour))
                .filter(Double::isFinite)
                .max()
                .orElse(Double.NaN))
        .filter(Double::isFinite)
        .average()
        .orElse(Double.NaN);
  }

  Size size(int hour) {
    return Size.sum(containers.all().stream().map(each -> Size.of(each, hour)).toList());
  }

  /** Returns the last hour that ended at another size. */
  OptionalInt lastHourOfAnotherSize() {
    Size present = size(hours() - 1);
    return IntStream.iterate(hours() - 2, hour -> hour >= 0, hour -> hour - 1)
        .filter(hour ->
            differ(size(hour).cores(), present.cores())
                || differ(size(hour).gibibytes(), present.gibibytes()))
        .findFirst();
  }

  private static boolean differ(double one, double other) {
    return Math.max(one, other) > SAME_SIZE * Math.min(one, other);
  }

  /**
   * Returns the rate that fits into the requests of CPU that have changed; infinite without any.
   */
  private double fittingRate(List<CpuUse> uses) {
    List<Container> all = containers.all();
    return IntStream.range(0, uses.size())
        .filter(i ->
            all.get(i)
                .known(Measure.CPU_REQUEST)
                .anyMatch(cores -> differ(cores, Size.of(all.get(i)).cores())))
        .mapToDouble(
            i -> uses.get(i).rateAt(Slowness.SAFE_UTILIZATION * Size.of(all.get(i)).cores()))
        .filter(rate -> rate > 0)
        .min()
        .orElse(Double.POSITIVE_INFINITY);
  }

  /**
   * Returns the highest rate that counts as served. What larger replicas have served proves no more
   * than fits into the present ones.
   */
  double highestRate(double serviceLevel) {
    double cores = size(hours() - 1).cores();
    OptionalInt larger =
        IntStream.range(0, hours()).filter(hour -> size(hour).cores() > SAME_SIZE * cores).max();
    return larger.isEmpty()
        ? Double.POSITIVE_INFINITY
        : Math.max(
            fittingRate(uses(hours())), served(larger.getAsInt() + 1, hours() - 1, serviceLevel));
  }

  /** Returns the rate that replicas have served after one hour and up to another; else 0. */
  private double served(int afterHour, int lastHour, double serviceLevel) {
    return part(afterHour, lastHour)
        .flatMap(part -> unit.proven(part, serviceLevel))
        .map(LatencyCapacity::safeRate)
        .orElse(0.0);
  }

  private Optional<ServiceHistory> part(int afterHour, int lastHour) {
    return whole
        .filter(all -> stepAfter(all, lastHour) > Math.max(0, stepAfter(all, afterHour)))
        .map(all -> all.part(stepAfter(all, afterHour), stepAfter(all, lastHour)));
  }

  /**
   * Judges the newest change of the size; empty until it has lasted a whole hour.
   *
   * @param replay empty if the count is not planned, so that it was predicted to stay
   */
  Optional<Resize> resize(Optional<RescaledReplay> replay, ReportOptions.Price price) {
    int last = lastHourOfAnotherSize().orElse(hours());
    // The hour after it has replicas of both sizes.
    int mixed = last + 1;
    if (mixed >= hours() - 1) {
      return Optional.empty();
    }
    Size present = size(hours() - 1);
    double goodBefore = goodPercent(-1, last);
    double countBefore = replicas(0, mixed);
    double count = replay.map(known -> predictedCount(known, last)).orElse(countBefore);
    return Optional.of(
        new Resize(
            containers.hours().epochSecondAt(mixed),
            size(last),
            present,
            new Result(countBefore * price.perMonth(size(last)), goodBefore),
            new Result(
                count * price.perMonth(present),
                replay
                    .map(known -> Math.min(goodBefore, 100 * (1 - known.budget())))
                    .orElse(goodBefore)),
            new Result(
                replicas(mixed + 1, hours()) * price.perMonth(present),
                goodPercent(mixed, hours() - 1)),
            containers.all().stream().anyMatch(each -> isKilledAfter(each, mixed))));
  }

  /** A replica that has grown is predicted to serve what fits into it. */
  private double predictedCount(RescaledReplay replay, int last) {
    double served = served(-1, last, 100 * (1 - replay.budget()));
    double growth = Math.max(1, size(hours() - 1).cores() / size(last).cores());
    double rate = Math.min(fittingRate(uses(last + 1)), growth > 1 ? growth * served : served);
    if (!(rate > 0)) {
      return Double.NaN;
    }
    int[] counts = replay.at(rate, Optional.empty()).steps();
    return IntStream.range(Math.max(0, stepAfter(replay.history(), last + 1)), counts.length)
        .mapToDouble(step -> replay.savings().replay().paid(counts, step))
        .average()
        .orElse(Double.NaN);
  }

  private double goodPercent(int afterHour, int lastHour) {
    return part(afterHour, lastHour)
        .map(part -> new PastOutcomes(part, Optional.empty()))
        .map(outcomes -> outcomes.goodPercent() - outcomes.unansweredPercent())
        .orElse(Double.NaN);
  }

  /** The sign of a kill stays for as long as the pod, so only a new one counts. */
  private boolean isKilledAfter(Container container, int hour) {
    return IntStream.range(hour + 1, hours())
        .anyMatch(later ->
            container.at(Measure.KILLED, later) > 0
                && !(container.at(Measure.KILLED, later - 1)
                    >= container.at(Measure.KILLED, later)));
  }
}
