package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.learn.capacity.WorkerCapacity;

/**
 * The {@link Trial} of workers whose finished items are not counted. Its symptom is the growth of
 * the backlog: workers are doubled for as long as they lower it, and the backlog is not going
 * within the promise. Immutable.
 */
public record SlopeTrial(Trial trial) {

  static final SlopeTrial NONE = new SlopeTrial(Trial.NONE);

  /** The growth varies by this share without a cause. */
  private static final double NOISE = 0.05;

  /**
   * Returns the trial after a look at the backlog.
   *
   * @param serving the fewest workers of the last {@link Conditions#SETTLING_SECONDS}
   */
  public SlopeTrial after(Backlog backlog, int serving, WorkerCapacity.Situation now) {
    int seconds = Math.max(Conditions.SETTLING_SECONDS, backlog.stepSeconds());
    double growth = backlog.growth(seconds) / seconds;
    double waiting = Math.min(waitingAt(backlog, 0), waitingAt(backlog, -backlog.stepSeconds()));
    if (waiting <= now.ordered() || waiting + growth * now.maxWaitSeconds() / 2 <= 0) {
      return NONE;
    }
    long at = now.epochSecond();
    Trial.Reading reading = new Trial.Reading(at, serving, 0, growth);
    if (trial.isOpen() && !trial.isOverdue(at, now.patienceSeconds())) {
      if (serving < trial.to()) {
        boolean steeper = growth > trial.before().symptom();
        return steeper ? new SlopeTrial(trial.since(reading)) : this;
      }
      double before = trial.before().symptom();
      if (growth >= before - NOISE * Math.abs(before)) {
        return new SlopeTrial(trial.ended(Trial.Result.IN_VAIN, trial.to(), at));
      }
    }
    return isInVain(at) || serving == 0 || serving < now.ordered()
        ? this
        : new SlopeTrial(new Trial(reading, 2 * serving));
  }

  private static double waitingAt(Backlog backlog, int time) {
    double ready = backlog.readyAt(time);
    return Double.isNaN(ready) ? backlog.itemsAt(time) : ready;
  }

  /** Returns the workers that are being tried; else 0. */
  public int workers() {
    return trial.isOpen() ? trial.to() : 0;
  }

  /** Tells whether more workers were lately tried, and did not help. */
  public boolean isInVain(long epochSecond) {
    return trial.result() == Trial.Result.IN_VAIN
        && Math.abs(epochSecond - trial.newestEpochSecond()) < WorkerCapacity.IN_VAIN_SECONDS;
  }
}
