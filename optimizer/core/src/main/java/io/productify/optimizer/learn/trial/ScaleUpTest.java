package io.productify.optimizer.learn.trial;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Trial.Result;
import io.productify.optimizer.learn.trial.Trouble.Course;
import io.productify.optimizer.learn.trial.Trouble.Loss;

/**
 * Adds replicas against a {@link Trouble}, round after round, for as long as they help. Each kind
 * of load supplies what it sees of the trouble, and the count of a round. Immutable.
 *
 * <pre>
 * a round shows                          consequence
 * the trouble ends                       the test ends
 * the throughput falls                   it ends, and {@link Contention} removes the replicas
 * they help, and the trouble lasts       another round
 * the load or the trouble has changed    another round
 * they change nothing                    it ends, and the backoff begins
 * </pre>
 *
 * @param trial the newest round
 * @param backoff the time in which the same trouble gets no other test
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

  /** Judges the open round. If the test then {@link #goesOn}, the caller begins the next one. */
  public ScaleUpTest after(Trouble seen) {
    long now = seen.reading().epochSecond();
    Trial judged =
        seen.reading().replicas() == 0
            ? trial.waiting(now)
            : trial.after(seen.reading(), seen.settlingSeconds(), seen.patienceSeconds());
    Trial next = judged.ended(result(judged, seen), judged.to(), now);
    if (next.result() == Result.IN_VAIN && seen.lasts()) {
      return with(next).paused(now, Backoff.FIRST_SECONDS);
    }
    return new ScaleUpTest(next, next.hasHelped() && !isPaused(now) ? Backoff.NONE : backoff);
  }

  private static Result result(Trial judged, Trouble seen) {
    if (seen.loss() == Loss.CERTAIN) {
      return Result.WORSE;
    }
    return switch (seen.course()) {
      case PASSED -> Result.PASSED;
      case RELIEVED -> Result.HELPED;
      case REPLACED -> Result.INCONCLUSIVE;
      case FADING, LASTING, OVERTAKEN -> {
        if (judged.isIneffective() && seen.loss() == Loss.LIKELY) {
          yield Result.WORSE;
        }
        yield judged.isIneffective() && seen.course() == Course.OVERTAKEN
            ? Result.INCONCLUSIVE
            : judged.result();
      }
    };
  }

  /** Tells whether the round that has just been judged calls for another one. */
  public boolean goesOn(Trouble seen) {
    return trial.result() == Result.INCONCLUSIVE || (trial.hasHelped() && seen.lasts());
  }

  /** Ends a round whose replicas have not come, or were not measured, in time. */
  public ScaleUpTest unlessOverdue(long epochSecond, long patienceSeconds) {
    return trial.result() == Result.OPEN && trial.isOverdue(epochSecond, patienceSeconds)
        ? with(trial.ended(Result.EXPIRED, trial.to(), trial.newestEpochSecond()))
        : this;
  }

  /** Begins the backoff. It is longer if the last one has ended within the last hour. */
  public ScaleUpTest paused(long epochSecond, int firstSeconds) {
    long since = epochSecond - backoff.sinceEpochSecond();
    boolean repeats =
        !isPaused(epochSecond) && Math.abs(since - backoff.seconds()) < Backoff.FIRST_SECONDS;
    return since == 0 && backoff.seconds() > 0
        ? this
        : new ScaleUpTest(
            trial, (repeats ? backoff : Backoff.NONE).repeated(epochSecond, firstSeconds));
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

  public ScaleUpTest exchange(Checkpoint round, Checkpoint pause) {
    return new ScaleUpTest(trial.exchange(round), backoff.exchange(pause));
  }
}
