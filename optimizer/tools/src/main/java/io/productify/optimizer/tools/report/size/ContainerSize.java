package io.productify.optimizer.tools.report.size;

import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.fleet.Container;
import io.productify.optimizer.load.fleet.Container.Measure;
import io.productify.optimizer.load.fleet.Workload;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * The size that one container needs. It keeps an amount that it does not request, or whose use is
 * not known.
 *
 * @param hours the length of its history
 */
public record ContainerSize(Container container, CpuUse use, Workload workload, int hours) {

  private static final double LEAST_CORES = 0.02;

  /** A lower limit would throttle even a single thread, in bursts that no sample shows. */
  private static final double LEAST_LIMIT_CORES = 1;

  /** The peaks of a replica recur up to this percentile of the hours. */
  private static final double RECURRING = 90;

  private static final int DAY = 24;
  private static final int FEWEST_HOURS = 3 * DAY;

  public double presentCores() {
    return Size.of(container).cores();
  }

  public double presentGibibytes() {
    return Size.of(container).gibibytes();
  }

  /**
   * Returns the cores for a rate of its replica.
   *
   * @param room a factor on them, which takes them no higher than the present ones
   */
  public double cores(double rate, double served, double room) {
    if (!use.isKnown()) {
      return presentCores();
    }
    double used = use.atMost(rate, served);
    double peak = new Percentile(RECURRING).evaluate(container.known(Measure.PEAK_CORES).toArray());
    double recurring = peak > 0 && used > 0 ? peak * Math.min(1, used / use.at(served)) : 0;
    double needed = Math.max(used / Slowness.SAFE_UTILIZATION, recurring);
    // A size that has held the served rate is not raised for a margin alone.
    boolean fits = Double.isInfinite(room) || used <= presentCores();
    return bounded(
        fits || needed <= presentCores()
            ? Math.min(presentCores(), room * Math.max(LEAST_CORES / 2, needed))
            : needed);
  }

  /** Returns the cores that hold its highest use, at the counts that ran. */
  public double coresForPeaks() {
    double peak = container.highest(Measure.PEAK_CORES);
    return container.known(Measure.PEAK_CORES).count() < FEWEST_HOURS
        ? presentCores()
        : bounded(Math.min(presentCores(), surprise() * peak / Slowness.SAFE_UTILIZATION));
  }

  /**
   * Returns the factor by which a coming peak may exceed the highest one: as much as that has
   * exceeded the peak of a usual day. It matters where no replica is added.
   */
  public double surprise() {
    double[] days =
        IntStream.range(0, hours / DAY)
            .mapToDouble(day ->
                IntStream.range(hours - DAY * (day + 1), hours - DAY * day)
                    .mapToDouble(hour -> container.at(Measure.CORES, hour))
                    .filter(Double::isFinite)
                    .max()
                    .orElse(Double.NaN))
            .toArray();
    double factor = container.highest(Measure.CORES) / new Median().evaluate(days);
    return factor > 1 ? factor : 1;
  }

  private double bounded(double wanted) {
    double present = presentCores();
    double limit = container.now(Measure.CPU_LIMIT);
    if (!(present > 0) || wanted == present || isInjected()) {
      return present;
    }
    double least = isThrottledAtItsSize() ? leastLimit() : LEAST_CORES;
    double rounded = Size.roundedUp(Math.max(wanted, Math.min(present, least)));
    if (wanted < present) {
      return Math.min(present, rounded);
    }
    return limit > 0 && !isThrottledAtItsSize() ? Math.min(limit, rounded) : rounded;
  }

  /** Starts and bursts must fit below a limit, so one stays as it is while they are not known. */
  private double leastLimit() {
    double burst = container.highest(Measure.BURST_CORES);
    return burst >= 0 && container.hasStarted()
        ? Math.max(LEAST_LIMIT_CORES, burst / Slowness.SAFE_UTILIZATION)
        : Double.POSITIVE_INFINITY;
  }

  /** On Kubernetes a limit is a value of its own, which costs nothing and stays. */
  private boolean isThrottledAtItsSize() {
    return !workload.isOfKubernetes() && container.highest(Measure.CPU_LIMIT) > 0;
  }

  private boolean isKilledAtItsSize() {
    return !workload.isOfKubernetes()
        && !(container.now(Measure.MEMORY_LIMIT) > container.now(Measure.MEMORY_REQUEST));
  }

  /** Neither the job nor the template has such a container, so no patch reaches it. */
  private boolean isInjected() {
    return container.name().matches("connect-proxy-.*|consul-dataplane|vault-agent|daprd");
  }

  public double gibibytes() {
    return isInjected() ? presentGibibytes() : memory().bytes() / Size.GIBIBYTE;
  }

  /** Returns the bytes at which it is killed if it has a size. */
  public double memoryLimit(Size size) {
    return isKilledAtItsSize()
        ? size.gibibytes() * Size.GIBIBYTE
        : container.now(Measure.MEMORY_LIMIT);
  }

  private MemoryUse memory() {
    return new MemoryUse(container, hours, isKilledAtItsSize());
  }

  public SizeAdvice.Part changedTo(Size size) {
    return new SizeAdvice.Part(container.name(), Size.of(container), size);
  }

  /**
   * Says why an amount stays.
   *
   * @param byItsLoad whether its CPU follows from its use at a rate, and not from its peaks
   */
  public Stream<String> notes(boolean byItsLoad) {
    boolean known =
        byItsLoad ? use.isKnown() : container.known(Measure.PEAK_CORES).count() >= FEWEST_HOURS;
    String cpu =
        !(presentCores() > 0)
            ? "it has no size"
            : !known
                ? "too little of its use is known"
                : isThrottledAtItsSize() && leastLimit() >= presentCores()
                    ? "it is a limit, and no start and burst is known to fit below less"
                    : "";
    Optional<String> memory =
        presentGibibytes() > 0 ? memory().whyItStays() : Optional.of("it has no size");
    String name = container.name().isEmpty() ? "a task" : container.name();
    return Stream.concat(
        Stream.of(cpu)
            .filter(why -> !why.isEmpty())
            .map(why -> "the CPU of %s is not lowered, because %s".formatted(name, why)),
        memory
            .map(why -> "the memory of %s is not lowered, because %s".formatted(name, why))
            .stream());
  }
}
