package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.learn.resource.HiddenPool;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;

/**
 * Infers from the requests alone how full the replicas are, where neither errors nor a known pool
 * would show it. A utilization of {@link Resource#FULL} is the sign of saturation.
 *
 * @param wasFull whether a scale-up test is open or paused
 */
record InferredUse(ReplicaResources.Requests requests, int running, boolean wasFull) {

  /** A cold replica may take so many usual response times longer. */
  private static final double COLD_SLOWDOWN = 6;

  HiddenPool pool() {
    int span = requests.newest().outcomes().map(Outcomes::spanSeconds).orElse(0);
    return new HiddenPool(requests.window(), Math.min(Trial.SETTLING_SECONDS, span / 2));
  }

  /**
   * Returns the utilization of a pool of unknown size, by Little's law.
   *
   * @param full the busy workers at which a replica looks full
   * @param replicas the most that may have shared the newest load
   */
  double ofThePool(double full, int replicas) {
    WindowMeans means = new WindowMeans(requests.window());
    double load =
        Math.min(means.of(Series.REQUEST_RATE, Trial.SETTLING_SECONDS / 2), means.newestLoad());
    return Resource.FULL * load * warmSeconds() / Math.max(1, Math.max(running, replicas)) / full;
  }

  /** Where no errors are counted, replicas look full while their requests mostly wait. */
  double byResponseTime() {
    ResponseTimes times = requests.times();
    boolean busy =
        wasFull
            || times.requestsPerSecond() * times.seconds() >= Slowness.MIN_IN_PROGRESS * running;
    return busy ? Resource.FULL * warmSeconds() / (Slowness.FACTOR * times.baselineSeconds()) : 0;
  }

  /** Cold replicas are slow by themselves, and more of them would be too, so they begin no test. */
  private double warmSeconds() {
    ResponseTimes times = requests.times();
    long end = requests.window().grid().endEpochSecond();
    double started =
        wasFull
            ? 0
            : requests
                .newest()
                .intervals()
                .serving()
                .startedShare(running, end, ReplicaResources.COLD_SECONDS);
    return Math.max(
        Math.min(times.baselineSeconds(), times.seconds()),
        times.seconds() / (1 + COLD_SLOWDOWN * started));
  }
}
