package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Optional;

/**
 * Estimates the demand of a request for one resource: the use of the last minutes, divided by their
 * requests. Idle use counts too, which errs towards more replicas. Immutable.
 *
 * @param key the hash of the resource's name
 * @param recent an exponentially weighted sum of the last minutes
 * @param usual that of the last day
 * @param held the demand of a request that is planned with. It rises at once and falls slowly, so
 *     that its noise removes no replica and a noisy resource gets more room
 * @param seenEpochSecond when the resource last had series
 * @param fullEpochSecond when it was last full; 0 if never
 * @param outdated whether that was after the last measurement
 */
public record DemandEstimate(
    int key,
    Usage recent,
    Usage usual,
    double held,
    long seenEpochSecond,
    long fullEpochSecond,
    boolean outdated) {

  private static final int RECENT_SECONDS = 300;
  private static final int HELD_SECONDS = 1200;
  private static final int USUAL_SECONDS = 86_400;

  /** Fewer requests than these tell no demand, so a quiet service is averaged for longer. */
  private static final double TELLING_REQUESTS = 200;

  /**
   * The demand may rise to this multiple of the usual one, and beyond it only as responses get
   * longer. More is the use of something else, which would order the replicas that use more of it.
   */
  private static final double MOST_RISE = 2;

  /** A fall beyond this factor is no noise, and is followed at once. */
  private static final double MOST_HELD = 1.25;

  /** Demands within this factor are the same. */
  private static final double SAME_DEMAND = 1.1;

  static DemandEstimate unknown(int key) {
    return new DemandEstimate(key, Usage.NONE, Usage.NONE, 0, 0, 0, false);
  }

  /** Adds a measurement. The first one after the resource was full replaces the recent ones. */
  public DemandEstimate after(Usage newest) {
    double age = newest.seconds() / RECENT_SECONDS;
    double kept = outdated ? 0 : Math.exp(-Math.min(age, newest.requests() / TELLING_REQUESTS));
    double most = highest(newest) * newest.requests();
    return new DemandEstimate(
            key,
            recent.plus(newest, kept),
            usual.plus(newest.usingAtMost(most), Math.exp(-newest.seconds() / USUAL_SECONDS)),
            held,
            seenEpochSecond,
            fullEpochSecond,
            false)
        .holding(Math.exp(-newest.seconds() / HELD_SECONDS));
  }

  /** Keeps a share of the distance by which the held demand is above the measured one. */
  private DemandEstimate holding(double kept) {
    double now = recent.use() > 0 && usual.use() > 0 ? measured() : 0;
    double next = Math.min(MOST_HELD * now, now + kept * Math.max(0, held - now));
    return new DemandEstimate(key, recent, usual, next, seenEpochSecond, fullEpochSecond, outdated);
  }

  /** A full resource hides a part of the load, and so of the demand. */
  public DemandEstimate fullAt(long epochSecond) {
    return new DemandEstimate(key, recent, usual, held, seenEpochSecond, epochSecond, true);
  }

  /**
   * Returns to the usual demand, because more replicas have not relieved the resource. That is no
   * measurement, so it has the weight of one second, and the next measurement replaces it.
   */
  public DemandEstimate asUsual() {
    double kept = 1 / Math.max(1, usual.seconds());
    return new DemandEstimate(
            key, usual.plus(Usage.NONE, kept), usual, held, seenEpochSecond, fullEpochSecond, false)
        .holding(0);
  }

  public DemandEstimate seenAt(long epochSecond) {
    return new DemandEstimate(key, recent, usual, held, epochSecond, fullEpochSecond, outdated);
  }

  /** Returns the present demand; empty until requests have used the resource. */
  public Optional<Double> demand() {
    return Optional.of(held).filter(seconds -> seconds > 0);
  }

  /**
   * Returns the demand of the last minutes, as a multiple of that of the last day; 1 unless it is
   * clearly more.
   */
  public double rise() {
    double rise = held > 0 ? measured() / usualPerRequest() : 1;
    return rise > SAME_DEMAND ? rise : 1;
  }

  /** Returns the demand of a request without its noise; 0 until it is measured well enough. */
  public double steadyPerRequest() {
    return usual.requests() >= TELLING_REQUESTS && 5 * usual.seconds() >= RECENT_SECONDS
        ? (rise() > 1 ? measured() : Math.min(held, usualPerRequest()))
        : 0;
  }

  private double measured() {
    return Math.min(highest(recent), recent.use() / recent.requests());
  }

  /** Returns the demand of a request in the last day; 0 if it is not known. */
  public double usualPerRequest() {
    return usual.use() > 0 ? usual.use() / usual.requests() : 0;
  }

  private double highest(Usage usage) {
    double longer = Math.max(0, usage.meanResponseSeconds() - usual.meanResponseSeconds());
    return usual.use() > 0 ? MOST_RISE * (usualPerRequest() + longer) : Double.POSITIVE_INFINITY;
  }

  DemandEstimate exchange(Checkpoint state) {
    return new DemandEstimate(
        key,
        recent.exchange(state, "recent"),
        usual.exchange(state, "usual"),
        state.number("held", held),
        state.whole("seen", seenEpochSecond),
        state.whole("full", fullEpochSecond),
        state.flag("outdated", outdated));
  }
}
