package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;

/**
 * The {@link ScaleUpTest} of workers whose finished items are not counted. Its symptom is the
 * growth of the backlog: workers are doubled for as long as they lower it, and the backlog is not
 * going within the promise. Immutable.
 */
public record SlopeTrial(ScaleUpTest test) {

  static final SlopeTrial NONE = new SlopeTrial(ScaleUpTest.NONE);

  /** The growth varies by this share without a cause. */
  private static final double NOISE = 0.05;

  /**
   * Returns the trial after a look at the backlog.
   *
   * @param serving the fewest workers of the last {@link Trial#SETTLING_SECONDS}
   */
  public SlopeTrial after(
      Backlog backlog, int serving, WorkerCapacity.Situation now, Allowance allowed) {
    int seconds = Math.max(Trial.SETTLING_SECONDS, backlog.stepSeconds());
    double growth = backlog.growth(seconds) / seconds;
    double waiting = Math.min(waitingAt(backlog, 0), waitingAt(backlog, -backlog.stepSeconds()));
    if (waiting <= now.ordered() || waiting + growth * now.maxWaitSeconds() / 2 <= 0) {
      return NONE;
    }
    long at = now.epochSecond();
    Trial.Reading reading = new Trial.Reading(at, serving, 0, growth);
    Trial trial = test.trial();
    if (trial.isOpen() && !trial.isOverdue(at, now.patienceSeconds())) {
      double before = trial.before().symptom();
      if (serving < trial.to()) {
        return growth > before ? new SlopeTrial(test.with(trial.since(reading))) : this;
      }
      if (growth >= before - NOISE * Math.abs(before)) {
        return new SlopeTrial(
            new ScaleUpTest(Trial.NONE, new Backoff(at, WorkerCapacity.IN_VAIN_SECONDS)));
      }
    }
    return serving == 0 || serving < now.ordered()
        ? this
        : new SlopeTrial(test.with(Trial.NONE).doubled(reading, allowed));
  }

  private static double waitingAt(Backlog backlog, int time) {
    double ready = backlog.readyAt(time);
    return Double.isNaN(ready) ? backlog.itemsAt(time) : ready;
  }
}
