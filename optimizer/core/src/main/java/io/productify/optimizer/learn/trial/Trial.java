package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;

/**
 * One round of a scale-up test, for errors, refusals, slow responses and a backlog. More replicas
 * help if the symptom falls, or the throughput rises, by half of what their number promises. They
 * make it worse if the throughput falls. Otherwise they change nothing. Immutable.
 *
 * @param before the reading that started it
 * @param to the count that is tried
 * @param completeEpochSecond since when so many serve
 * @param newestEpochSecond time of the newest reading
 */
public record Trial(
    Reading before, int to, long completeEpochSecond, long newestEpochSecond, Result result) {

  /** No replicas are being tried. */
  public static final Trial NONE = new Trial(Reading.NONE, 0);

  /** Time in which a queue builds up or drains, and a rate shows it. */
  public static final int SETTLING_SECONDS = 60;

  /** The time that a trial waits for its replicas. It is enough for a new node. */
  public static final int DEADLINE_SECONDS = 600;

  /** Noise seldom takes the throughput below this share of what it was. */
  private static final double WORSE_SHARE = 0.85;

  /** A smaller growth of the count shows nothing beyond the noise. */
  private static final double CLEAR_GROWTH = 1.25;

  /** The state of a trial. It has expired if its replicas did not come in time. */
  public enum Result {
    OPEN,
    HELPED,
    /** The symptom has ended without the replicas. */
    PASSED,
    IN_VAIN,
    /** The replicas have lowered the throughput. {@link Contention} removes them. */
    WORSE,
    /** The load or the symptom has changed meanwhile, so another round follows. */
    INCONCLUSIVE,
    EXPIRED
  }

  /**
   * A measurement of the serving replicas.
   *
   * @param throughput their work per second, such as good answers
   * @param symptom what more of them should lower, such as a response time
   */
  public record Reading(long epochSecond, int replicas, double throughput, double symptom) {
    public static final Reading NONE = new Reading(0, 0, 0, 1);
  }

  static boolean isClearlyMore(double replicas, double than) {
    return replicas >= CLEAR_GROWTH * than;
  }

  /** Tells whether so many requests fail that no result may remove replicas. */
  public static boolean mostFail(double failedShare) {
    return 2 * failedShare > 1;
  }

  public Trial(Reading before, int to) {
    this(before, to, before.epochSecond, before.epochSecond, Result.OPEN);
  }

  public int from() {
    return before.replicas;
  }

  public boolean isOpen() {
    return result == Result.OPEN && to > from();
  }

  public boolean hasHelped() {
    return result == Result.HELPED;
  }

  public boolean madeItWorse() {
    return result == Result.WORSE;
  }

  public boolean isIneffective() {
    return result == Result.IN_VAIN || result == Result.EXPIRED;
  }

  /**
   * Judges a reading.
   *
   * @param settlingSeconds time until a reading shows the new replicas
   * @param patienceSeconds time in which they must help
   */
  public Trial after(Reading now, int settlingSeconds, int patienceSeconds) {
    boolean complete = now.replicas >= to;
    long since = complete ? completeEpochSecond : now.epochSecond;
    long served = now.epochSecond - since;
    boolean late =
        complete ? served >= patienceSeconds : isOverdue(now.epochSecond, patienceSeconds);
    Result next = result;
    if (isOpen() && (late || (complete && served >= settlingSeconds)) && helps(now)) {
      next = Result.HELPED;
    } else if (isOpen() && late) {
      next = complete ? Result.IN_VAIN : Result.EXPIRED;
    }
    double throughput =
        Math.max(before.throughput, isOpen() && now.replicas <= from() ? now.throughput : 0);
    return new Trial(
        new Reading(before.epochSecond, from(), throughput, before.symptom),
        to,
        since,
        now.epochSecond,
        next);
  }

  /**
   * Ends a round that has not helped, if its replicas have served for long enough to show that they
   * lower the throughput. The caller leaves out readings that cold replicas may explain.
   */
  public Trial unlessWorse(Reading now) {
    return (isOpen() || result == Result.IN_VAIN)
            && now.replicas >= to
            && now.epochSecond - completeEpochSecond >= SETTLING_SECONDS
            && hasLostThroughput(now)
        ? ended(Result.WORSE, to, now.epochSecond)
        : this;
  }

  public boolean hasLostThroughput(Reading now) {
    return now.throughput < WORSE_SHARE * before.throughput;
  }

  private boolean helps(Reading now) {
    double growth = (double) Math.min(now.replicas, to) / from();
    return growth > 1
        && (now.throughput > before.throughput * (1 + Math.min(2, growth)) / 2
            || now.symptom <= before.symptom * (1 + 1 / growth) / 2);
  }

  /** Tells whether the deadline has passed, or is as far off because the clock was set back. */
  public boolean isOverdue(long epochSecond, long patienceSeconds) {
    return Math.abs(epochSecond - before.epochSecond) > DEADLINE_SECONDS + 2 * patienceSeconds;
  }

  /** Tells whether the symptom has been gone for so long that the next one has another cause. */
  public boolean isForgotten(long epochSecond, int patienceSeconds) {
    return Math.abs(epochSecond - newestEpochSecond) > DEADLINE_SECONDS + patienceSeconds;
  }

  /** Tells whether the work has grown by half, so that the verdict says nothing about it. */
  public boolean isOutgrownBy(Reading now) {
    return now.throughput - before.throughput >= before.throughput / 2;
  }

  /** Returns this trial with the throughput of a later reading before its replicas have come. */
  public Trial since(Reading later) {
    Reading first = new Reading(before.epochSecond, from(), later.throughput, later.symptom);
    return new Trial(first, to, completeEpochSecond, newestEpochSecond, result);
  }

  /** Returns this trial at a time when its replicas do not serve yet. */
  Trial waiting(long epochSecond) {
    return new Trial(before, to, epochSecond, epochSecond, result);
  }

  /** Returns this trial with at least a count. */
  public Trial raisedTo(int replicas) {
    return new Trial(
        before, Math.max(to, replicas), completeEpochSecond, newestEpochSecond, result);
  }

  /** Returns this trial with a verdict from outside, and the replicas that stay. */
  public Trial ended(Result given, int replicas, long epochSecond) {
    return new Trial(before, replicas, completeEpochSecond, epochSecond, given);
  }

  public Trial exchange(Checkpoint state) {
    return new Trial(
        new Reading(
            state.whole("since", before.epochSecond),
            (int) state.whole("from", from()),
            state.number("throughput", before.throughput),
            state.number("symptom", before.symptom)),
        (int) state.whole("to", to),
        state.whole("complete", completeEpochSecond),
        state.whole("newest", newestEpochSecond),
        state.choice("verdict", result));
  }
}
