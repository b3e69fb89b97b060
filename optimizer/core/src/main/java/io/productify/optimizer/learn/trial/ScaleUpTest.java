package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;

/**
 * Doubles saturated replicas, round after round, because they hide how much capacity they lack.
 * Each kind of load supplies its own readings and its sign of saturation. Immutable.
 *
 * @param trial the newest round
 * @param backoff the time after an ineffective round in which no other begins
 */
public record ScaleUpTest(Trial trial, Backoff backoff) {
  public static final ScaleUpTest NONE = new ScaleUpTest(Trial.NONE, Backoff.NONE);

  private static final int GROWTH = 2;

  /** Begins a round, unless one is open, the backoff holds, or no replica may be added. */
  public ScaleUpTest begun(Trial.Reading now, Allowance allowed) {
    int to = Math.min(allowed.most(), GROWTH * (now.replicas() + allowed.unready()));
    // The allowance knows of a round that has made it worse only from the next plan on.
    boolean justWorse = trial.madeItWorse() && trial.newestEpochSecond() == now.epochSecond();
    return isOpen() || justWorse || isPaused(now.epochSecond()) || to <= allowed.running()
        ? this
        : with(new Trial(now, to));
  }

  /** Saturated replicas that die leave more load to the others, so their round doubles again. */
  public ScaleUpTest afterADeath(Allowance allowed) {
    return isOpen()
        ? with(trial.raisedTo(Math.min(allowed.most(), GROWTH * GROWTH * trial.from())))
        : this;
  }

  public ScaleUpTest with(Trial next) {
    return new ScaleUpTest(next, backoff);
  }

  /** Ends the backoff. */
  public ScaleUpTest resumed() {
    return new ScaleUpTest(trial, Backoff.NONE);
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
