package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.util.function.DoubleBinaryOperator;

/**
 * The requests of some seconds, and the replicas that served them.
 *
 * @param rate requests per second of one replica
 * @param failedShare share of the requests that failed
 * @param slowShare share that exceeded the latency
 * @param responseSeconds their mean response time
 */
public record Sample(
    long endEpochSecond,
    int seconds,
    double requests,
    int replicas,
    double rate,
    double failedShare,
    double slowShare,
    double responseSeconds) {

  static final Sample NONE = new Sample(0, 0, 0, 0, 0, 0, 0, 0);

  /** Returns the requests in progress at one replica, by Little's law. */
  double inProgress() {
    return rate * responseSeconds;
  }

  /** Returns the share of bad requests, in the unit of an objective. */
  double badShare(Objective objective) {
    return Math.min(1, failedShare + objective.slowWeight() * slowShare);
  }

  /** Returns the variance of that share, if each bad request comes by chance. */
  double variance(Objective objective) {
    return (failedShare + Math.pow(objective.slowWeight(), 2) * slowShare) / Math.max(1, requests);
  }

  /** Pools this sample with a later one. */
  Sample plus(Sample next) {
    DoubleBinaryOperator mean =
        (old, added) -> old + (added - old) * next.requests / (requests + next.requests);
    return new Sample(
        next.endEpochSecond,
        seconds + next.seconds,
        requests + next.requests,
        next.replicas,
        mean.applyAsDouble(rate, next.rate),
        mean.applyAsDouble(failedShare, next.failedShare),
        mean.applyAsDouble(slowShare, next.slowShare),
        mean.applyAsDouble(responseSeconds, next.responseSeconds));
  }

  /** Returns this sample with the weight of at most some requests. */
  Sample atMost(double weight) {
    double kept = requests > 0 ? Math.max(0, Math.min(1, weight / requests)) : 0;
    return new Sample(
        endEpochSecond,
        (int) (kept * seconds),
        kept * requests,
        replicas,
        rate,
        failedShare,
        slowShare,
        responseSeconds);
  }

  /** Returns this sample with another response time. */
  Sample in(double otherSeconds) {
    return new Sample(
        endEpochSecond, seconds, requests, replicas, rate, failedShare, slowShare, otherSeconds);
  }

  /** Returns this sample with a share of bad requests less. */
  Sample excusing(double share) {
    double failed = Math.max(0, failedShare - share);
    double slow = Math.max(0, slowShare - share);
    return new Sample(
        endEpochSecond, seconds, requests, replicas, rate, failed, slow, responseSeconds);
  }

  Sample exchange(Checkpoint state, String name) {
    double[] all = {
      (double) endEpochSecond,
      seconds,
      requests,
      replicas,
      rate,
      failedShare,
      slowShare,
      responseSeconds
    };
    state.all(name, all);
    return new Sample(
        (long) all[0], (int) all[1], all[2], (int) all[3], all[4], all[5], all[6], all[7]);
  }
}
