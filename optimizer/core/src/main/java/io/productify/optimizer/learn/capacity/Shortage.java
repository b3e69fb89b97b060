package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.ScaleUpTest;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.learn.trial.Trouble;
import io.productify.optimizer.learn.trial.Trouble.Course;
import io.productify.optimizer.learn.trial.Trouble.Loss;
import io.productify.optimizer.load.Slowness;
import java.util.List;
import java.util.stream.Stream;

/**
 * A suspected lack of replicas. It tells a {@link ScaleUpTest} what the counted requests show, and
 * the count of each round. At the highest count, a round only waits for the degradation to end.
 * Immutable.
 *
 * @param first the requests that began it
 * @param harm the requests before this round
 * @param relief the newest requests
 * @param relieved the requests before the last round that has helped; none before that
 */
record Shortage(
    ScaleUpTest test, Sample first, Sample harm, Sample relief, Sample relieved, Losses losses) {

  static final Shortage NONE =
      new Shortage(
          ScaleUpTest.NONE, Sample.NONE, Sample.NONE, Sample.NONE, Sample.NONE, Losses.NONE);

  /**
   * The first round multiplies the count by at most this, because a dependency must take the
   * connections.
   */
  private static final double MAX_GROWTH = 4;

  private static final double MAX_LATER_GROWTH = 2;

  /** A round with fewer added replicas than this share shows nothing beyond the noise. */
  private static final double MIN_GROWTH = 0.05;

  /** While the response time falls to this share from one sample to the next, a backlog drains. */
  private static final double DRAINING = 0.8;

  /** Good responses below this share, or as few as chance gives, count as none. */
  private static final double NO_ANSWERS = 0.01;

  /** A lasting degradation is measured as the mean of about so many samples. */
  private static final int POOLED_SAMPLES = 3;

  /** A round waits up to this time for as many requests as it is compared with. */
  private static final int LONGEST_COMPARISON_SECONDS = 300;

  /**
   * The requests since a shortage began, whose cause is not known yet.
   *
   * @param bad those beyond the usual bad ones
   * @param avoidable those of them that a margin could have served
   * @param refused the refusals that are not booked
   * @param refusedSeconds the time in which these came
   */
  record Losses(
      double requests, double bad, double avoidable, double refused, double refusedSeconds) {

    static final Losses NONE = new Losses(0, 0, 0, 0, 0);

    /**
     * Returns those of a sample. A margin at most doubles the count, and so the good answers.
     *
     * @param waits whether its refusals wait for the verdict
     */
    static Losses of(Sample sample, double bad, boolean waits) {
      return new Losses(
          sample.requests(),
          bad,
          Math.min(bad, (1 - sample.failedShare()) * sample.requests()),
          waits ? sample.refusedShare() * sample.requests() : 0,
          waits ? sample.seconds() : 0);
    }

    Losses plus(Losses more) {
      return new Losses(
          requests + more.requests,
          bad + more.bad,
          avoidable + more.avoidable,
          refused + more.refused,
          refusedSeconds + more.refusedSeconds);
    }

    Losses exchange(Checkpoint state) {
      return new Losses(
          state.number("requests", requests),
          state.number("lost", bad),
          state.number("avoidable", avoidable),
          state.number("refused", refused),
          state.number("refused_seconds", refusedSeconds));
    }
  }

  /** Begins a test. Its backoff is left to the {@link Verdict}, which knows what it was for. */
  Shortage begun(Sample degraded, Knee knee, Conditions conditions) {
    return closed().round(degraded, Sample.NONE, knee, conditions);
  }

  /** Returns it with only the backoff of its test. */
  Shortage closed() {
    return NONE.with(test.with(Trial.NONE));
  }

  Trial trial() {
    return test.trial();
  }

  private Shortage round(Sample next, Sample helped, Knee knee, Conditions conditions) {
    int to = replicasFor(next, helped.requests() > 0, knee, conditions);
    return new Shortage(
        test.with(new Trial(reading(next, next, 1, knee), to)),
        first.requests() > 0 ? first : next,
        next,
        Sample.NONE,
        helped,
        losses);
  }

  /**
   * Replicas may answer all they can if requests wait, a round has helped, or they have never been
   * seen unloaded. The failed requests then need more of them too.
   */
  private static int replicasFor(Sample harm, boolean helped, Knee knee, Conditions conditions) {
    // Refusals may be a rate limiter's, and any number of them may come.
    boolean unknown = knee.unloaded().endEpochSecond() == 0 && harm.refused() == 0;
    boolean saturated = helped || knee.queues(harm) || unknown;
    double answered =
        saturated ? 1 - Math.max(0, harm.failedShare() - knee.unloaded().failedShare()) : 1;
    boolean mild =
        !helped
            && !knee.queues(harm)
            && harm.slowShare() == 0
            && knee.excess(harm) < Unloaded.FEW_ERRORS;
    double share = mild ? Slowness.SAFE_UTILIZATION : Slowness.LIGHT_LOAD;
    // Each worker of a full pool may hold a connection to the dependency that it waits for.
    boolean gradual = helped || conditions.measured().fillsAPool(harm.inProgress());
    double growth = Math.min(gradual ? MAX_LATER_GROWTH : MAX_GROWTH, 1 / (share * answered));
    return Math.min(conditions.maxReplicas(), (int) Math.ceil(harm.replicas() * growth));
  }

  /**
   * Where requests wait, the counted load is what the replicas get done. Elsewhere the load of the
   * harm is used, so that a rising load does not look like a gain.
   */
  private static Trial.Reading reading(Sample sample, Sample harm, double symptom, Knee knee) {
    double none = Math.max(NO_ANSWERS, Math.pow(Knee.SIGNIFICANT, 2) / harm.requests());
    double good = Math.max(Math.min(1, none), 1 - sample.failedShare());
    return new Trial.Reading(
        sample.endEpochSecond(),
        sample.replicas(),
        good * (knee.queues(harm) ? sample : harm).load(),
        symptom);
  }

  boolean isOpen() {
    return harm.requests() > 0 && trial().result() == Trial.Result.OPEN;
  }

  boolean hasRoom() {
    return trial().to() >= (1 + MIN_GROWTH) * trial().from();
  }

  Sample newest() {
    return relief.requests() > 0 ? relief : harm;
  }

  Shortage with(Losses other) {
    return new Shortage(test, first, harm, relief, relieved, other);
  }

  Shortage with(ScaleUpTest other) {
    return with(other, relief);
  }

  private Shortage with(ScaleUpTest other, Sample newest) {
    return new Shortage(other, first, harm, newest, relieved, losses);
  }

  Shortage raisedTo(int replicas) {
    return with(test.with(trial().raisedTo(replicas)));
  }

  /**
   * After a collapse, the old replicas keep long queues, and only more replicas take requests away
   * from them. So if a scale-down test has caused it, the first round multiplies the planned count,
   * and not the lower count of that test.
   */
  Shortage afterOwnLosses(Sample sample, int planned, Conditions conditions) {
    return Trial.mostFail(sample.failedShare()) && sample.replicas() <= first.replicas()
        ? raisedTo(Math.min(conditions.maxReplicas(), (int) (MAX_GROWTH * planned)))
        : this;
  }

  Shortage after(Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    return hasRoom() && sample.replicas() >= Math.min(trial().to(), conditions.maxReplicas())
        ? judged(sample, turnover, knee, conditions)
        : waiting(sample, turnover, knee, conditions);
  }

  /** Waits for the new replicas. The degradation may end before they serve. */
  private Shortage waiting(Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    long end = sample.endEpochSecond();
    boolean goesOn = knee.isHealthy(sample) && relief.requests() > 0 && knee.isHealthy(relief);
    Sample pooled = goesOn ? relief.plus(sample) : sample;

    if (knee.isHealthy(pooled)
        && pooled.seconds() > unseenSeconds(turnover, knee, conditions)
        && pooled.seconds() >= Math.min(first.seconds(), LONGEST_COMPARISON_SECONDS)) {
      // If it outlasts the warm-up and then ends at the same count, its cause was transient.
      boolean passed =
          sample.replicas() <= trial().from()
              && end - trial().before().epochSecond() > conditions.coldSeconds();
      return with(
          test.after(Trouble.unmeasured(end, passed ? Course.PASSED : Course.RELIEVED)), pooled);
    }
    boolean replaced =
        sample.replicas() > trial().from()
            && new Knee(harm, knee.objective()).failsFarMore(sample)
            && !hasLostThroughput(sample, turnover, knee);
    Trouble seen = Trouble.unmeasured(end, replaced ? Course.REPLACED : Course.LASTING);
    ScaleUpTest next = test.after(seen);
    if (next.goesOn(seen)) {
      return round(sample, relieved, knee, conditions);
    }
    if (sample.replicas() > trial().from() || !knee.isDegraded(sample)) {
      return with(next, pooled);
    }
    return with(next, pooled).measuredAgain(sample, turnover, knee, conditions);
  }

  /** Takes a further sample of the degradation before any new replica serves. */
  private Shortage measuredAgain(
      Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    boolean worse = new Knee(harm, knee.objective()).isClearlyPassed(sample);
    // A jump of the load shows only in part at first.
    boolean answerMore =
        sample.failedShare() >= harm.failedShare()
            && sample.goodRate() > ProvenRate.MAX_RISE * harm.goodRate();
    // New replicas answer before they are known to serve.
    boolean better =
        new Knee(sample, knee.objective()).isClearlyPassed(harm)
            || (turnover.started() > 0 && sample.failedShare() < harm.failedShare());
    // The sample of a full pool is the mean of the round, and the harm may have been its worst
    // wave.
    boolean mean = turnover.started() == 0 && conditions.measured().fillsAPool(sample.inProgress());
    // The first sample may have been the end of a collapse that an earlier test caused.
    boolean recovered =
        sample.replicas() == first.replicas()
            && Trial.mostFail(first.failedShare())
            && !Trial.mostFail(sample.failedShare());
    Sample whole =
        worse || answerMore || mean
            ? sample
            : better ? harm : harm.atMost(POOLED_SAMPLES * sample.requests()).plus(sample);
    int to = replicasFor(whole, relieved.requests() > 0, knee, conditions);
    return new Shortage(
        test.with(
            trial().since(reading(whole, whole, 1, knee)).raisedTo(worse || !hasRoom() ? to : 0)),
        recovered ? sample : first,
        whole,
        relief,
        relieved,
        losses);
  }

  /**
   * Replicas that run may have ended a harm before the scrapes show them. If none was ever seen
   * unloaded, only they can tell the capacity, so they get longer.
   */
  private static int unseenSeconds(Turnover turnover, Knee knee, Conditions conditions) {
    if (turnover.started() == 0) {
      return 0;
    }
    return knee.unloaded().endEpochSecond() == 0
        ? conditions.coldSeconds()
        : Trial.SETTLING_SECONDS;
  }

  private Shortage judged(Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    boolean falls = sample.responseSeconds() < DRAINING * relief.responseSeconds();
    boolean settled =
        sample.endEpochSecond() - trial().completeEpochSecond() > Trial.SETTLING_SECONDS && !falls;
    boolean surelyLost =
        settled && !knee.queues(sample) && hasLostThroughput(sample, turnover, knee);
    Sample pooled =
        settled && !surelyLost
            ? relief.atMost(2 * harm.requests() - sample.requests()).plus(sample)
            : sample;
    boolean lost = hasLostThroughput(pooled, turnover, knee);
    boolean replaced =
        settled
            && knee.violatesSlo(sample)
            && new Knee(relief, knee.objective()).failsFarMore(sample);
    boolean draining = falls && knee.queues(relief);
    boolean lasts =
        !draining
            && 2 * sample.failedShare() >= relief.failedShare() - knee.objective().allowed()
            && knee.isDegraded(turnover.excusingSlowness(sample));
    boolean warming = !lasts && knee.isDegraded(sample);
    int patience =
        Math.max(
            draining || warming ? 2 * conditions.coldSeconds() : conditions.patienceSeconds(),
            Math.min(LONGEST_COMPARISON_SECONDS, harm.seconds()));
    Course lasting = isOvertaken(pooled) ? Course.OVERTAKEN : Course.LASTING;
    Loss likely = lost || hasCollapsed(pooled, knee) ? Loss.LIKELY : Loss.NONE;
    Trouble seen =
        new Trouble(
            reading(pooled, harm, remainder(pooled, knee), knee),
            replaced ? Course.REPLACED : lasts ? lasting : Course.FADING,
            surelyLost ? Loss.CERTAIN : likely,
            lasts ? Trial.SETTLING_SECONDS : patience,
            patience);
    Shortage next = with(test.after(seen), pooled);
    if (next.test.goesOn(seen)) {
      boolean helped = replaced ? hadHelped(knee) : next.trial().hasHelped();
      return next.round(sample, helped ? harm : relieved, knee, conditions);
    }
    return next.trial().madeItWorse() && !lost ? next.asOneRound(knee) : next;
  }

  /** Tells whether the round had helped until the sample before the newest. */
  private boolean hadHelped(Knee knee) {
    return trial().after(reading(relief, harm, remainder(relief, knee), knee), 0, 0).hasHelped();
  }

  /** Joins the rounds, because all their replicas have caused a collapse. */
  private Shortage asOneRound(Knee knee) {
    Trial all =
        new Trial(reading(first, first, 1, knee), trial().to())
            .ended(trial().result(), trial().to(), relief.endEpochSecond());
    return new Shortage(test.with(all), first, first, relief, Sample.NONE, losses);
  }

  /**
   * Tells whether fewer requests get a good response than before this round, although no fewer
   * come. While requests wait, cold replicas explain that. So does a collapse under retries, in
   * which most requests fail.
   */
  private boolean hasLostThroughput(Sample now, Turnover turnover, Knee knee) {
    boolean slower = knee.queues(now) && now.responseSeconds() > harm.responseSeconds();
    double good =
        (1 - now.failedShare()) * (slower ? now.load() : Math.max(now.load(), harm.load()));
    return trial()
            .hasLostThroughput(new Trial.Reading(now.endEpochSecond(), now.replicas(), good, 1))
        && !Trial.mostFail(harm.failedShare())
        && !((knee.queues(now) || knee.queues(harm) || now.refused() > 0)
            && (turnover.mayBeCold() || Trial.mostFail(now.failedShare())));
  }

  /**
   * Tells whether most requests time out since replicas were added. Without retries or a surge, the
   * cause is a queue at something that all replicas share.
   */
  private boolean hasCollapsed(Sample now, Knee knee) {
    return !Trial.mostFail(first.failedShare())
        && Trial.mostFail(now.failedShare())
        && knee.queues(now)
        && now.load() < ProvenRate.MAX_RISE * first.load();
  }

  /**
   * A round has tested nothing if the load has risen with it, so that each replica answers as many
   * as before.
   */
  private boolean isOvertaken(Sample now) {
    return harm.failedShare() < 0.5 && now.goodRate() > (1 - ProvenRate.MARGIN) * harm.goodRate();
  }

  /**
   * Returns the share of the degradation that is left. Errors vary, so they count only once they
   * halve.
   */
  private double remainder(Sample now, Knee knee) {
    if (new Knee(now, knee.objective()).fails(harm, Math.max(0, knee.excess(now)))) {
      return 0;
    }
    // Requests that fail at once lower the response time, and relieve nobody.
    boolean failsInstead = new Knee(harm, knee.objective()).failsFarMore(now);
    return knee.queues(harm) && !failsInstead && !isDiluted(now, knee)
        ? now.responseSeconds() / harm.responseSeconds()
        : 1;
  }

  /** More replicas shorten a queue far more than they dilute the time of a single slow one. */
  private boolean isDiluted(Sample now, Knee knee) {
    double unloaded = knee.unloaded().responseSeconds();
    return !knee.violatesSlo(harm)
        && (now.responseSeconds() - unloaded) * now.replicas()
            > DRAINING * (harm.responseSeconds() - unloaded) * harm.replicas();
  }

  /** Returns the harms that more replicas seem to have relieved, the latest first. */
  List<Sample> relievedHarms() {
    boolean passed = trial().result() == Trial.Result.PASSED;
    return Stream.of(
            trial().hasHelped() || passed ? harm : Sample.NONE, passed ? Sample.NONE : relieved)
        .filter(each -> each.requests() > 0)
        .toList();
  }

  Shortage exchange(Checkpoint state, Checkpoint backoff) {
    return new Shortage(
        test.exchange(state, backoff),
        first.exchange(state, "first"),
        harm.exchange(state, "harm"),
        relief.exchange(state, "relief"),
        relieved.exchange(state, "relieved"),
        losses.exchange(state));
  }
}
