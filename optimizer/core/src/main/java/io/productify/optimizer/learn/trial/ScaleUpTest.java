package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;

/**
 * Adds replicas against saturation, round after round, for as long as they help. Each kind of load
 * supplies its own readings and its sign of saturation. Immutable.
 *
 * @param trial the newest round
 * @param backoff the time after an ineffective round in which no other begins
 */
public record ScaleUpTest(Trial trial, Backoff backoff) {

  public static final ScaleUpTest NONE = new ScaleUpTest(Trial.NONE, Backoff.NONE);

  /** Saturated replicas hide how much capacity they lack, so their count grows by this factor. */
  public static final int GROWTH = 2;

  /** Begins a round, unless one is open, the backoff holds, or no replica may be added. */
  public ScaleUpTest begun(Trial.Reading now, int replicas, Allowance allowed) {
    int to = Math.min(allowed.most(), replicas);
    // The allowance knows of a round that has made it worse only from the next plan on.
    boolean justWorse = trial.madeItWorse() && trial.newestEpochSecond() == now.epochSecond();
    return isOpen() || justWorse || isPaused(now.epochSecond()) || to <= allowed.running()
        ? this
        : with(new Trial(now, to));
  }

  /** Does the same for saturated replicas, among which the unready ones count. */
  public ScaleUpTest doubled(Trial.Reading now, Allowance allowed) {
    return begun(now, GROWTH * (now.replicas() + allowed.unready()), allowed);
  }

  /**
   * Judges the open round. Cold replicas may be full and slow, so only its end shows that it made
   * things worse.
   *
   * @param saturated whether the sign of saturation is still there
   * @param patienceSeconds the time in which new replicas must help
   */
  public ScaleUpTest judged(Trial.Reading now, boolean saturated, int patienceSeconds) {
    Trial next = trial.after(now, 0, patienceSeconds);
    if (next.result() != Trial.Result.IN_VAIN || !saturated) {
      return new ScaleUpTest(next, next.hasHelped() ? Backoff.NONE : backoff);
    }
    Trial ended = next.unlessWorse(now);
    return new ScaleUpTest(
        ended,
        ended.madeItWorse() ? backoff : backoff.repeated(now.epochSecond(), Backoff.FIRST_SECONDS));
  }

  public ScaleUpTest with(Trial next) {
    return new ScaleUpTest(next, backoff);
  }

  public boolean isOpen() {
    return trial.isOpen();
  }

  public boolean isPaused(long epochSecond) {
    return backoff.holds(epochSecond);
  }

  /** Returns the count that is being tested; 0 between two rounds. */
  public int replicas() {
    return isOpen() ? trial.to() : 0;
  }

  public ScaleUpTest exchange(Checkpoint state) {
    return new ScaleUpTest(
        trial.exchange(state.part("trial")), backoff.exchange(state.part("in_vain")));
  }
}
