package io.productify.optimizer.tools.calibrate.estimate;

import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * Estimates the requests per second that one replica serves at its target utilization.
 *
 * <p>Steady stretches are grouped into levels of utilization. A robust line is fitted to the levels
 * below the knee of the response time, from which a replica is overloaded. The estimate is the
 * value of the line at the target utilization, or at the highest level below the knee if that is
 * lower. Noise in utilization flattens the line, so the estimate is rather too low than too high.
 */
final class ReplicaLoadEstimate {

  /** Lowest number of levels for a line. */
  static final int LEAST_LEVELS = 4;

  /** Smallest range of utilization for a line. */
  static final double LEAST_SPAN = 0.15;

  /** Largest extrapolation of a line, as a factor on the busiest level. */
  static final double FARTHEST = 1.25;

  /** Largest median error at which the processor still explains the load. */
  static final double LARGEST_ERROR = 0.25;

  /** Largest share of the load that the line may have at an idle processor. */
  private static final double LARGEST_INTERCEPT = 0.5;

  private static final int QUARTERS = 4;

  private final UsageHistory history;
  private final List<Stretch> stretches;
  private final List<LoadLevel> levels;
  private final TargetLoad targetLoad;

  ReplicaLoadEstimate(
      UsageHistory history,
      SteadyStretches stretches,
      List<LoadLevel> levels,
      TargetLoad targetLoad) {
    this.history = history;
    this.stretches = stretches.used();
    this.levels = levels;
    this.targetLoad = targetLoad;
  }

  Estimate<ReplicaLoad> answer() {
    if (!history.has(Usage.PROCESSOR) || !history.has(Usage.MEASURED)) {
      return Estimate.notEnough(
          "the processor use of its allocations is unknown",
          "have Nomad's clients publish nomad_client_allocs_cpu_total_ticks and"
              + " nomad_client_allocs_cpu_allocated (telemetry publish_allocation_metrics), and check"
              + " --group and --task");
    }
    List<LoadLevel> healthy = healthy();
    if (healthy.size() < LEAST_LEVELS || span(healthy) < LEAST_SPAN) {
      return constant(healthy);
    }
    double busiest = healthy.getLast().utilization();
    boolean slowAbove = healthy.size() < levels.size();
    double at = slowAbove ? Math.min(targetLoad.utilization(), busiest) : targetLoad.utilization();
    if (at > FARTHEST * busiest) {
      return notBusy(busiest);
    }
    return judged(RobustLine.through(healthy), healthy, at);
  }

  /**
   * Returns the levels below the knee; all levels if there is no knee or no response time. From the
   * knee on, every level has a response time above the slowdown times the usual one. The usual one
   * is the median of all levels up to the target utilization, so a quiet night does not distort it.
   */
  private List<LoadLevel> healthy() {
    double usual =
        LoadLevel.median(
            levels.stream()
                .filter(level -> level.utilization() <= targetLoad.utilization())
                .mapToDouble(LoadLevel::responseSeconds)
                .filter(Double::isFinite)
                .toArray());
    int end = levels.size();
    while (end > 0 && levels.get(end - 1).responseSeconds() > targetLoad.slowdown() * usual) {
      end--;
    }
    return levels.subList(0, end);
  }

  private static double span(List<LoadLevel> levels) {
    return levels.getLast().utilization() - levels.get(0).utilization();
  }

  private Estimate<ReplicaLoad> constant(List<LoadLevel> healthy) {
    String seen =
        healthy.isEmpty()
            ? "no level of utilization has %d steady stretches with a normal response time"
                .formatted(LoadLevel.LEAST_STRETCHES)
            : "utilization was %s in all steady stretches with a normal response time"
                .formatted(range(healthy));
    return Estimate.notEnough(
        "%s, and a line needs %d levels over %.0f points"
            .formatted(seen, LEAST_LEVELS, 100 * LEAST_SPAN),
        "take a longer history (--from) with quiet and busy hours, or keep the count constant while the"
            + " load rises");
  }

  private static String range(List<LoadLevel> levels) {
    return String.format(
        Locale.ROOT,
        "%.0f to %.0f %%",
        100 * levels.get(0).utilization(),
        100 * levels.getLast().utilization());
  }

  private Estimate<ReplicaLoad> notBusy(double busiest) {
    return Estimate.notEnough(
        String.format(
            Locale.ROOT,
            "utilization was at most %.0f %%, too far from the target of %.0f %%",
            100 * busiest,
            100 * targetLoad.utilization()),
        String.format(
            Locale.ROOT,
            "lower the count during a busy hour, or set --utilization %.2f",
            Math.floor(100 * busiest) / 100));
  }

  private Estimate<ReplicaLoad> judged(RobustLine line, List<LoadLevel> healthy, double at) {
    double served = line.at(at);
    double knee =
        healthy.size() < levels.size() ? levels.get(healthy.size()).utilization() : Double.NaN;
    List<Stretch> well =
        stretches.stream().filter(stretch -> !(stretch.utilization() >= knee)).toList();
    double error =
        LoadLevel.median(
                well.stream()
                    .mapToDouble(
                        stretch -> Math.abs(stretch.rate() - line.at(stretch.utilization())))
                    .toArray())
            / served;
    boolean follows = line.slope() > 0 && line.intercept() < LARGEST_INTERCEPT * served;
    if (!follows || error > LARGEST_ERROR) {
      return Estimate.notEnough(
          "the load of a replica does not depend on its processor use",
          "something else limits it (a database, a lock, memory), or other work uses the processor:"
              + " measure the capacity with a load test and set requests_per_second_per_replica");
    }
    List<Stretch> busy = well.stream().filter(stretch -> stretch.utilization() >= at / 2).toList();
    return Estimate.of(
        new ReplicaLoad(
            served,
            at,
            Double.isNaN(knee) ? OptionalDouble.empty() : OptionalDouble.of(knee),
            line,
            healthy.size(),
            error,
            quarters(line, served, well),
            response(busy)));
  }

  private static OptionalDouble response(List<Stretch> busy) {
    double median =
        LoadLevel.median(
            busy.stream().mapToDouble(Stretch::responseSeconds).filter(Double::isFinite).toArray());
    return Double.isNaN(median) ? OptionalDouble.empty() : OptionalDouble.of(median);
  }

  /** Shows a change over time, for example a release that needs more work per request. */
  private static List<Double> quarters(RobustLine line, double served, List<Stretch> well) {
    List<Double> quarters = new ArrayList<>();
    for (int q = 0; q < QUARTERS; q++) {
      double[] ratios =
          well.subList(q * well.size() / QUARTERS, (q + 1) * well.size() / QUARTERS).stream()
              .filter(stretch -> line.at(stretch.utilization()) >= served / 2)
              .mapToDouble(stretch -> stretch.rate() / line.at(stretch.utilization()))
              .toArray();
      quarters.add(
          ratios.length < LoadLevel.LEAST_STRETCHES
              ? Double.NaN
              : served * LoadLevel.median(ratios));
    }
    return List.copyOf(quarters);
  }
}
