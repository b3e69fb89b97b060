package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.cpu.Ceiling;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.source.Sight;
import java.util.Optional;

/**
 * The load that a replica could likely serve, by the CPU that its load takes. It is an estimate: a
 * pool of threads or connections can be full at little CPU.
 *
 * @param rate the load that takes the default ceiling of CPU; {@code NaN} if it is not known
 * @param withheld why no saving may be estimated from it; else empty
 */
record CpuEstimate(double rate, String withheld) {

  /** Only probes would reach an estimated rate. */
  static final CpuEstimate WITHOUT_PROBES =
      new CpuEstimate(Double.NaN, "its requests are " + Sight.INSIDE + ", so there are no probes");

  /**
   * Responses that take this much longer at the busiest steps have begun to wait. It is twice the
   * noise of a week.
   */
  private static final double WAITING = 1.04;

  private static final double BUSIEST_PERCENTILE = 95;

  /** In the busiest tenth of the steps, idle use is the smallest part of the CPU. */
  private static final double BUSY_PERCENTILE = 90;

  /**
   * @param cores the request of a replica, without the room of idle sidecars
   * @param limitKnown whether higher rates have done harm
   */
  static CpuEstimate of(ServiceHistory history, double cores, boolean limitKnown) {
    double busy = history.percentile(BUSY_PERCENTILE, history::replicaRate);
    double coresPerLoad =
        history.percentile(
            50,
            step ->
                history.replicaRate(step) >= busy
                    ? history.cores(step) / history.load(step)
                    : Double.NaN);
    if (!(cores > 0 && coresPerLoad > 0)) {
      return new CpuEstimate(Double.NaN, "its CPU use or its CPU request is not known");
    }
    return new CpuEstimate(
        Ceiling.DEFAULT_SHARE * cores / coresPerLoad,
        limitKnown || waitsAtItsPeaks(history)
            ? "its responses get slower or fail at its peaks, whatever its CPU says"
            : "");
  }

  CpuEstimate withheldFor(Optional<String> cause) {
    return new CpuEstimate(rate, cause.orElse(withheld));
  }

  /** Each step is compared with its own day, since releases change the usual time. */
  private static boolean waitsAtItsPeaks(ServiceHistory history) {
    double busiest = history.percentile(BUSIEST_PERCENTILE, history::replicaRate);
    // Less than one item for each worker is no line, and its time is mostly chance.
    if (history.percentile(
            99, step -> history.usage().at(Usage.BACKLOG, step) / history.ready(step))
        < 1) {
      return false;
    }
    int half = ServiceHistory.DAY / 2;
    return history.percentile(
            50,
            step ->
                history.replicaRate(step) >= busiest
                    ? history.responseSeconds(step)
                        / secondsBelow(busiest, history.part(step - half, step + half))
                    : Double.NaN)
        > WAITING;
  }

  /** It leaves out the quieter half, in which health checks shorten the mean. */
  private static double secondsBelow(double rate, ServiceHistory day) {
    double median = day.percentile(50, day::replicaRate);
    return day.percentile(
        50,
        step ->
            day.replicaRate(step) >= median && day.replicaRate(step) < rate
                ? day.responseSeconds(step)
                : Double.NaN);
  }
}
