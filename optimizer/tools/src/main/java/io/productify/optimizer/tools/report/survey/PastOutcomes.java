package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.UsageHistory.Usage;
import java.util.Arrays;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * The good and the bad requests of a history. Those beyond the usual errors, refusals and aborts
 * were lost for lack of replicas if a replica then had more than its proven rate. Rates are per
 * second.
 */
final class PastOutcomes {
  /** Even a short queue makes responses this much longer when it is full. */
  private static final double WAITING = 1.1;

  /** So many requests of a step may be bad by chance. */
  private static final int CHANCE_REQUESTS = 9;

  private final ServiceHistory history;
  private final Optional<LatencyCapacity> capacity;
  private final double usualFailed;
  private final double usualUnanswered;
  private final double usualSeconds;

  /** The bad share that steps with room reach too. */
  private final double noise;

  /**
   * @param capacity without one, no request counts as lost
   */
  PastOutcomes(ServiceHistory history, Optional<LatencyCapacity> capacity) {
    this.history = history;
    this.capacity = capacity;
    this.usualFailed = history.percentile(50, step -> share(Usage.FAILED_SHARE, step));
    this.usualUnanswered = history.percentile(50, step -> share(Usage.UNANSWERED_SHARE, step));
    this.usualSeconds = history.usualSeconds();
    double proven = capacity.map(LatencyCapacity::safeRate).orElse(0.0);
    this.noise =
        history.percentile(
            95, step -> history.replicaRate(step) <= proven ? badShare(step) : Double.NaN);
  }

  private double badShare(int step) {
    return share(Usage.FAILED_SHARE, step) + share(Usage.UNANSWERED_SHARE, step);
  }

  /** A counter of a status has no series before its first request. */
  private double share(Usage usage, int step) {
    double share = history.usage().at(usage, step);
    return share > 0 ? Math.min(1, share) : 0;
  }

  private double failed(int step) {
    return history.load(step) * share(Usage.FAILED_SHARE, step);
  }

  private double unusuallyFailed(int step) {
    return Math.max(0, failed(step) - usualFailed * history.load(step));
  }

  /**
   * Their share is one of all requests, and the load leaves out the refused ones. Retries inflate
   * them, so at most as many again count.
   */
  private double unanswered(int step, double usualShare) {
    double share = share(Usage.UNANSWERED_SHARE, step);
    return history.load(step) * Math.max(0, share - usualShare) / Math.max(share, 1 - share);
  }

  /** Returns the part of the unusual bad requests that replicas were lacking for, 0 to 1. */
  private double lacking(int step) {
    double unusual = unusuallyFailed(step) + unanswered(step, usualUnanswered);
    if (capacity.isEmpty()
        || !(unusual * ServiceHistory.STEP_SECONDS > CHANCE_REQUESTS)
        || badShare(step) <= noise) {
      return 0;
    }
    // A mean hides the minutes in which the load had risen, and the count had not.
    double fewest =
        history.provided(history.provided(step - 1) < history.provided(step) ? step - 1 : step);
    double beyond = history.load(step) - fewest * capacity.get().requestsPerSecond();
    if (!(beyond > 0)) {
      return 0;
    }
    // Without a known limit, an outage at the daily peak would pass for an overload.
    boolean waited = history.responseSeconds(step) > WAITING * usualSeconds;
    return capacity.get().isLimit() ? 1 : waited ? Math.min(1, beyond / unusual) : 0;
  }

  private double shed(int step) {
    return lacking(step) * unanswered(step, usualUnanswered);
  }

  double lost(int step) {
    return lacking(step) * unusuallyFailed(step) + shed(step);
  }

  /** Returns the load with the requests that full replicas have refused. */
  double offered(int step) {
    return history.load(step) + shed(step);
  }

  double goodPercent() {
    return 100 - percent(step -> failed(step) + shed(step));
  }

  double lostPercent() {
    return capacity.isPresent() ? percent(this::lost) : Double.NaN;
  }

  /** Returns the days on which more than a percentage of the requests were lost. */
  long daysLosing(double percent) {
    double[] beyond = new double[Math.ceilDiv(history.length(), ServiceHistory.DAY)];
    history
        .steps()
        .forEach(step ->
            beyond[step / ServiceHistory.DAY] += 100 * lost(step) - percent * offered(step));
    return Arrays.stream(beyond).filter(ofADay -> ofADay > 0).count();
  }

  /** Returns the mean cores of a replica at a lost request; {@code NaN} if they are not known. */
  double coresAtLosses() {
    return history.sum(step ->
        lost(step) > 0 && history.cores(step) > 0 && history.ready(step) > 0
            ? lost(step) * history.cores(step) / history.ready(step)
            : 0)
        / history.sum(step -> history.cores(step) > 0 ? lost(step) : 0);
  }

  double unansweredPercent() {
    return percent(step -> unanswered(step, 0) - shed(step));
  }

  private double percent(IntToDoubleFunction rate) {
    return history.usage().has(Usage.FAILED_SHARE)
        ? 100 * history.sum(rate) / history.sum(this::offered)
        : Double.NaN;
  }
}
