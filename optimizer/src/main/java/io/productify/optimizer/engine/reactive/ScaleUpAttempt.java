package io.productify.optimizer.engine.reactive;

/**
 * A scale-up because answers were slow. It helped if answers are as usual with more replicas. If
 * more requests are answered and answers are still slow, another one follows.
 *
 * <p>The reactive rules judge their scale-ups by it too: for a {@link TriggerAttempt}, "slow" means
 * that its trigger fires.
 *
 * @param from replicas before, at least 1
 * @param to replicas that were asked for
 * @param throughput most work per second before, above 0: answered requests, or CPU in use
 * @param askedEpochSecond when it was asked for
 * @param completeEpochSecond since when all of these replicas run
 * @param slowEpochSecond when answers were slow last
 * @param outcome whether it helped
 */
public record ScaleUpAttempt(
    int from,
    int to,
    double throughput,
    long askedEpochSecond,
    long completeEpochSecond,
    long slowEpochSecond,
    Outcome outcome) {

  /** Whether a scale-up helped. */
  public enum Outcome {
    /** Not known yet. */
    OPEN,
    /** Answers are as usual with more replicas. */
    EFFECTIVE,
    /** Answers are still slow, and no more requests are answered. */
    INEFFECTIVE
  }

  /** After so many times the patience without slow answers, the next ones have another cause. */
  private static final long FORGOTTEN = 3;

  private static final long DAY_SECONDS = 86_400;

  /** Growth of the requests after which a scale-up is tried again. */
  private static final double MORE = 1.5;

  /** Replicas answer as usual at this share of the requests that they answered when overloaded. */
  private static final double KEPT_SHARE = 0.8;

  /** Replicas may be overloaded again above this share. */
  private static final double OVERLOADED_SHARE = 0.9;

  /** Creates a scale-up that is asked for now. */
  public ScaleUpAttempt(int from, int to, double throughput, long epochSecond) {
    this(from, to, throughput, epochSecond, epochSecond, epochSecond, Outcome.OPEN);
  }

  /** Tells whether replicas were added and it is not known yet whether they help. */
  public boolean isOpen() {
    return outcome == Outcome.OPEN && to > from;
  }

  /** Tells whether it did not help. */
  public boolean isIneffective() {
    return outcome == Outcome.INEFFECTIVE;
  }

  /**
   * Tells whether this scale-up still says something: one that helped does so for a day, another
   * one until answers have been as usual for some time.
   */
  public boolean matters(long epochSecond, int patienceSeconds) {
    return outcome == Outcome.EFFECTIVE
        ? epochSecond - askedEpochSecond < DAY_SECONDS
        : epochSecond - slowEpochSecond <= FORGOTTEN * patienceSeconds;
  }

  /**
   * Returns the scale-up to ask for while answers are still slow: this one, until more requests are
   * answered.
   *
   * @param next the scale-up that would follow, from the replicas that run now
   * @param settlingSeconds time until the newest samples show only the new replicas
   * @param patienceSeconds time after which complete replicas must have helped; those that cannot
   *     start have three times as long
   */
  public ScaleUpAttempt then(ScaleUpAttempt next, int settlingSeconds, int patienceSeconds) {
    long now = next.slowEpochSecond;
    boolean complete = next.from >= to;
    long since = complete ? completeEpochSecond : now;
    boolean late =
        complete
            ? now - since >= patienceSeconds
            : now - askedEpochSecond >= FORGOTTEN * patienceSeconds;
    boolean settled = complete && now - since >= settlingSeconds;
    if (isFollowedBy(next, late || settled)) {
      return next;
    }
    boolean before = outcome == Outcome.OPEN && next.from <= from;
    return new ScaleUpAttempt(
        from,
        to,
        before ? Math.max(throughput, next.throughput) : throughput,
        askedEpochSecond,
        since,
        now,
        outcome == Outcome.OPEN && late ? Outcome.INEFFECTIVE : outcome);
  }

  private boolean isFollowedBy(ScaleUpAttempt next, boolean due) {
    return switch (outcome) {
      case OPEN -> to == from || (due && next.from > from && next.throughput >= enough(next));
      case EFFECTIVE -> next.throughput / next.from > OVERLOADED_SHARE * throughput / from;
      case INEFFECTIVE -> next.throughput >= MORE * throughput;
    };
  }

  /**
   * Returns the requests per second from which the new replicas have helped. Overloaded replicas
   * answer as many more requests as there are more replicas. Half of that is enough, and half more
   * requests in any case.
   */
  private double enough(ScaleUpAttempt next) {
    double added = (double) Math.min(next.from, to) / from - 1;
    return throughput * (1 + Math.min(1, added) / 2);
  }

  /** Returns this scale-up while answers are slow for another reason. */
  public ScaleUpAttempt stillSlow(long epochSecond) {
    return new ScaleUpAttempt(
        from, to, throughput, askedEpochSecond, completeEpochSecond, epochSecond, outcome);
  }

  /** Returns this scale-up in vain, with its replicas given back. */
  public ScaleUpAttempt givenBack() {
    return judged(from, Outcome.INEFFECTIVE);
  }

  /** Returns this scale-up after answers are no longer slow; it helped if more replicas run. */
  public ScaleUpAttempt eased(int running) {
    return isOpen() && running > from ? judged(to, Outcome.EFFECTIVE) : this;
  }

  private ScaleUpAttempt judged(int left, Outcome judgement) {
    return new ScaleUpAttempt(
        from, left, throughput, askedEpochSecond, completeEpochSecond, slowEpochSecond, judgement);
  }

  /**
   * Returns the replicas to ask for while answers are slow. After a scale-up that helped, these are
   * as many as the load needs by what each replica answered before.
   *
   * @param requestsNow answered requests per second
   */
  public int wanted(double requestsNow) {
    double each = KEPT_SHARE * throughput / from;
    return outcome == Outcome.EFFECTIVE ? (int) Math.min(to, Math.ceil(requestsNow / each)) : to;
  }

  /**
   * Returns the replicas to keep once answers are as usual; 0 if the load alone decides.
   *
   * @param requestsNow answered requests per second
   */
  public int kept(double requestsNow) {
    return isOpen() || outcome == Outcome.EFFECTIVE ? wanted(requestsNow) : 0;
  }
}
