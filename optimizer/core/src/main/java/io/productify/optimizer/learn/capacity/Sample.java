package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.util.function.DoubleBinaryOperator;

/**
 * The requests of some seconds, and the replicas that served them. Refused requests count as load
 * and as failed, until {@link #withoutRefusals} takes those of a rate limiter out.
 *
 * @param load requests per second of all replicas
 * @param rate requests per second of one replica
 * @param failedShare share of the requests that failed or was refused
 * @param refusedShare share that was refused
 * @param slowShare share that exceeded the latency
 * @param responseSeconds mean response time of those that were not refused
 */
public record Sample(
    long endEpochSecond,
    int seconds,
    double requests,
    int replicas,
    double load,
    double rate,
    double failedShare,
    double refusedShare,
    double slowShare,
    double responseSeconds) {

  static final Sample NONE = new Sample(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

  long beginEpochSecond() {
    return endEpochSecond - seconds;
  }

  /** Returns the refused requests per second. */
  double refused() {
    return refusedShare * load;
  }

  /** Returns the rate at the fewest replicas, since a harm comes while they serve. */
  double highestRate() {
    return Math.max(rate, load / replicas);
  }

  /** Returns the requests per second that one replica has not refused. */
  double acceptedRate() {
    return (1 - refusedShare) * rate;
  }

  /** Returns the requests in progress at one replica, by Little's law. */
  double inProgress() {
    return acceptedRate() * responseSeconds;
  }

  /**
   * Tells whether added replicas have lowered the requests in progress by half of what they
   * promise.
   */
  boolean hasMoreRoomThan(Sample earlier) {
    return replicas > earlier.replicas
        && inProgress() < earlier.inProgress() * (1 + (double) earlier.replicas / replicas) / 2;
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
        mean.applyAsDouble(load, next.load),
        mean.applyAsDouble(rate, next.rate),
        mean.applyAsDouble(failedShare, next.failedShare),
        mean.applyAsDouble(refusedShare, next.refusedShare),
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
        load,
        rate,
        failedShare,
        refusedShare,
        slowShare,
        responseSeconds);
  }

  Sample withResponseSeconds(double other) {
    return new Sample(
        endEpochSecond,
        seconds,
        requests,
        replicas,
        load,
        rate,
        failedShare,
        refusedShare,
        slowShare,
        other);
  }

  /** Returns this sample with smaller shares of failed and of slow requests. */
  Sample excusing(double failed, double slow) {
    double left = Math.max(0, failedShare - failed);
    return new Sample(
        endEpochSecond,
        seconds,
        requests,
        replicas,
        load,
        rate,
        left,
        Math.min(left, refusedShare),
        Math.max(0, slowShare - slow),
        responseSeconds);
  }

  /**
   * Returns this sample, or one with a higher failed share that rests on at least some requests.
   */
  Sample failingAtLeast(double share, double weight) {
    return share <= failedShare
        ? this
        : new Sample(
            endEpochSecond,
            seconds,
            Math.max(weight, requests),
            replicas,
            load,
            rate,
            share,
            refusedShare,
            slowShare,
            responseSeconds);
  }

  /** Returns the good answers per second of one replica. */
  double goodRate() {
    return (1 - failedShare) * rate;
  }

  Sample withoutBadRequests() {
    return excusing(1, 1);
  }

  /** Returns this sample as if some refused requests per second had never come. */
  Sample withoutRefusals(double perSecond) {
    double share = perSecond < refused() ? perSecond / load : refusedShare;
    double kept = 1 - share;
    return kept > 0
        ? new Sample(
            endEpochSecond,
            seconds,
            kept * requests,
            replicas,
            kept * load,
            kept * rate,
            Math.max(0, failedShare - share) / kept,
            (refusedShare - share) / kept,
            slowShare,
            responseSeconds)
        : NONE;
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
    double[] offered = {load, refusedShare};
    state.all(name + ".offered", offered);
    return new Sample(
        (long) all[0],
        (int) all[1],
        all[2],
        (int) all[3],
        offered[0],
        all[4],
        all[5],
        offered[1],
        all[6],
        all[7]);
  }
}
