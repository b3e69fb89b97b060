package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.capacity.Trial;
import java.util.function.DoubleBinaryOperator;

/**
 * A time with refusals beyond the usual ones, and what it shows about their cause. Replicas that
 * refuse are full: more of them answer what was refused. A rate limiter goes on refusing while they
 * have room. Immutable.
 *
 * @param replicas those that served at its beginning
 * @param firstLoad the load that they accepted
 * @param tight the intervals in which they had no more room than at first
 * @param roomy the newest intervals in a row in which they had
 * @param peak the highest refused requests per second
 * @param missing the refusals that were to be expected since the last ones
 * @param triedSeconds for how long the replicas of a trial have served without room
 */
record RefusalEpisode(
    long sinceEpochSecond,
    int replicas,
    double firstLoad,
    Mean tight,
    Mean roomy,
    double peak,
    double missing,
    int triedSeconds) {

  static final RefusalEpisode NONE = new RefusalEpisode(0, 0, 0, Mean.NONE, Mean.NONE, 0, 0, 0);

  /**
   * A smaller share of the load is lost in its noise, so nobody sees whether it is answered later.
   */
  static final double NOTABLE = 0.05;

  /** Fewer refusals than these are chance. */
  private static final double SIGNIFICANT_EVENTS = 10;

  /**
   * The means of some intervals.
   *
   * @param rate requests per second of one replica
   */
  record Mean(double seconds, double load, double rate, double inProgress, double refused) {
    static final Mean NONE = new Mean(0, 0, 0, 0, 0);

    static Mean of(Interval one) {
      return new Mean(
          one.seconds(),
          one.load(),
          one.load() / Math.max(1, one.fewest()),
          one.inProgress(one.fewest()),
          one.refused());
    }

    Mean plus(Mean more) {
      DoubleBinaryOperator mean =
          (old, next) -> old + (next - old) * more.seconds / (seconds + more.seconds);
      return new Mean(
          seconds + more.seconds,
          mean.applyAsDouble(load, more.load),
          mean.applyAsDouble(rate, more.rate),
          mean.applyAsDouble(inProgress, more.inProgress),
          mean.applyAsDouble(refused, more.refused));
    }

    boolean isNotable() {
      return refused > NOTABLE * load;
    }

    boolean isSignificant() {
      return refused * seconds >= SIGNIFICANT_EVENTS;
    }

    Mean exchange(Checkpoint state, String name) {
      double[] all = {seconds, load, rate, inProgress, refused};
      state.all(name, all);
      return new Mean(all[0], all[1], all[2], all[3], all[4]);
    }
  }

  boolean isOpen() {
    return tight.seconds > 0;
  }

  /** Returns the count of a trial. */
  int trialReplicas() {
    return (int) Math.ceil(Math.max(1, replicas) / Trial.RELIEF);
  }

  RefusalEpisode after(Interval now, int maxReplicas) {
    Mean next = Mean.of(now);
    if (!isOpen()) {
      return new RefusalEpisode(
          now.endEpochSecond(), now.fewest(), now.load(), next, Mean.NONE, now.refused(), 0, 0);
    }
    boolean absent = now.refused() <= NOTABLE * tight.refused;
    boolean room =
        next.rate < Trial.RELIEVED * tight.rate
            && next.inProgress < Trial.RELIEVED * tight.inProgress;
    boolean tried = !room && now.fewest() >= Math.min(maxReplicas, trialReplicas());
    double expected = absent ? missing + tight.refused * now.seconds() : 0;
    return new RefusalEpisode(
        sinceEpochSecond,
        replicas,
        firstLoad,
        room || expected >= SIGNIFICANT_EVENTS / 2 ? tight : tight.plus(next),
        room ? roomy.plus(next) : Mean.NONE,
        Math.max(peak, now.refused()),
        expected,
        triedSeconds + (tried ? now.seconds() : 0));
  }

  boolean hasEnded() {
    return missing >= SIGNIFICANT_EVENTS / 2;
  }

  /** Tells whether most refusals have gone, and have not just left with their client. */
  boolean wasReduced(Mean later) {
    double fall = tight.refused - later.refused;
    return fall > tight.refused / 2 && (!tight.isNotable() || later.load - tight.load >= fall / 2);
  }

  /** Tells whether more replicas have filled up with requests that were refused before. */
  boolean areTakenOver(Interval now) {
    double gain = now.load() - tight.rate * replicas;
    double noise = UsualLevel.SIGNIFICANT * Math.sqrt(peak / now.seconds());
    return now.fewest() * Trial.RELIEVED >= replicas
        && gain > tight.rate * (now.fewest() - replicas) / 2
        && peak - now.refused() > Math.max(noise, gain / 2);
  }

  /** Tells whether replicas have come, and answer none of many refused requests. */
  boolean areLeftRefused(Interval now) {
    double possible = Math.min(now.refused(), firstLoad * (now.fewest() - replicas) / replicas);
    return possible > NOTABLE * firstLoad && now.load() - firstLoad < possible / 2;
  }

  RefusalEpisode exchange(Checkpoint state) {
    return new RefusalEpisode(
        state.whole("since", sinceEpochSecond),
        (int) state.whole("replicas", replicas),
        state.number("first_load", firstLoad),
        tight.exchange(state, "tight"),
        roomy.exchange(state, "roomy"),
        state.number("peak", peak),
        state.number("missing", missing),
        (int) state.whole("tried_seconds", triedSeconds));
  }
}
