package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.Slowness;
import java.util.List;
import java.util.stream.Stream;

/**
 * A suspected lack of replicas, and the rounds of its {@link Trial}. While more replicas help and
 * requests stay degraded, another round follows. At the highest count, a round only waits for the
 * degradation to end. Immutable.
 *
 * @param first the requests that began it
 * @param harm the requests before this round
 * @param relief the newest requests
 * @param relieved the requests before the last round that has helped; none before that
 */
record Shortage(
    Trial trial, Sample first, Sample harm, Sample relief, Sample relieved, Losses losses) {

  static final Shortage NONE =
      new Shortage(Trial.NONE, Sample.NONE, Sample.NONE, Sample.NONE, Sample.NONE, Losses.NONE);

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

  static Shortage of(Sample harm, Knee knee, Conditions conditions) {
    return NONE.round(harm, Sample.NONE, knee, conditions);
  }

  private Shortage round(Sample next, Sample helped, Knee knee, Conditions conditions) {
    int to = replicasFor(next, helped.requests() > 0, knee, conditions);
    return new Shortage(
        new Trial(reading(next, next, 1, knee), to),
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
    return harm.requests() > 0 && trial.result() == Trial.Result.OPEN;
  }

  boolean hasRoom() {
    return trial.to() >= (1 + MIN_GROWTH) * trial.from();
  }

  Sample newest() {
    return relief.requests() > 0 ? relief : harm;
  }

  Shortage with(Losses other) {
    return new Shortage(trial, first, harm, relief, relieved, other);
  }

  Shortage raisedTo(int replicas) {
    return new Shortage(trial.raisedTo(replicas), first, harm, relief, relieved, losses);
  }

  Shortage ended(Trial.Result result, Sample last) {
    return new Shortage(
        trial.ended(result, trial.to(), last.endEpochSecond()),
        first,
        harm,
        last,
        relieved,
        losses);
  }

  Shortage after(Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    return hasRoom() && sample.replicas() >= Math.min(trial.to(), conditions.maxReplicas())
        ? judged(sample, turnover, knee, conditions)
        : waiting(sample, turnover, knee, conditions);
  }

  /**
   * Waits for the new replicas. The degradation may end before they serve, and its first sample may
   * have covered only a part of it.
   */
  private Shortage waiting(Sample sample, Turnover turnover, Knee knee, Conditions conditions) {
    boolean goesOn = knee.isHealthy(sample) && relief.requests() > 0 && knee.isHealthy(relief);
    Sample pooled = goesOn ? relief.plus(sample) : sample;

    if (knee.isHealthy(pooled)
        && pooled.seconds() > unseenSeconds(turnover, knee, conditions)
        && pooled.seconds() >= Math.min(first.seconds(), LONGEST_COMPARISON_SECONDS)) {
      // If it outlasts the warm-up and then ends at the same count, its cause was transient.
      boolean passed =
          sample.replicas() <= trial.from()
              && sample.endEpochSecond() - trial.before().epochSecond() > conditions.coldSeconds();
      return ended(passed ? Trial.Result.PASSED : Trial.Result.HELPED, pooled);
    }
    if (sample.replicas() > trial.from()
        && new Knee(harm, knee.objective()).failsFarMore(sample)
        && !hasLostThroughput(sample, turnover, knee)) {
      return round(sample, relieved, knee, conditions);
    }
    Trial next = trial.waiting(sample.endEpochSecond());
    if (sample.replicas() > trial.from() || !knee.isDegraded(sample)) {
      return new Shortage(next, first, harm, pooled, relieved, losses);
    }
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
        next.since(reading(whole, whole, 1, knee)).raisedTo(worse || !hasRoom() ? to : 0),
        recovered ? sample : first,
        whole,
        pooled,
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
        sample.endEpochSecond() - trial.completeEpochSecond() > Trial.SETTLING_SECONDS && !falls;
    if (settled && !knee.queues(sample) && hasLostThroughput(sample, turnover, knee)) {
      return ended(Trial.Result.WORSE, sample);
    }
    if (settled
        && knee.violatesSlo(sample)
        && new Knee(relief, knee.objective()).failsFarMore(sample)) {
      // Something else has happened, so the harm before this round is no measure for it.
      boolean helped =
          trial.after(reading(relief, harm, remainder(relief, knee), knee), 0, 0).hasHelped();
      return round(sample, helped ? harm : relieved, knee, conditions);
    }
    Sample pooled =
        settled ? relief.atMost(2 * harm.requests() - sample.requests()).plus(sample) : sample;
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
    Trial next =
        trial.after(
            reading(pooled, harm, remainder(pooled, knee), knee),
            lasts ? Trial.SETTLING_SECONDS : patience,
            patience);
    // Timeouts come in waves, so requests that wait are judged only by the whole round.
    if (next.isIneffective() && hasLostThroughput(pooled, turnover, knee)) {
      return ended(Trial.Result.WORSE, pooled);
    }
    if (next.isIneffective() && hasCollapsed(pooled, knee)) {
      Trial rounds = new Trial(reading(first, first, 1, knee), trial.to());
      return new Shortage(rounds, first, first, pooled, Sample.NONE, losses)
          .ended(Trial.Result.WORSE, pooled);
    }
    if (next.isIneffective() && lasts && isOvertaken(pooled)) {
      return round(sample, relieved, knee, conditions);
    }
    return next.hasHelped() && lasts
        ? round(sample, harm, knee, conditions)
        : new Shortage(next, first, harm, pooled, relieved, losses);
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
    return trial.hasLostThroughput(new Trial.Reading(now.endEpochSecond(), now.replicas(), good, 1))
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
    boolean passed = trial.result() == Trial.Result.PASSED;
    return Stream.of(
            trial.hasHelped() || passed ? harm : Sample.NONE, passed ? Sample.NONE : relieved)
        .filter(each -> each.requests() > 0)
        .toList();
  }

  Shortage exchange(Checkpoint state) {
    return new Shortage(
        trial.exchange(state),
        first.exchange(state, "first"),
        harm.exchange(state, "harm"),
        relief.exchange(state, "relief"),
        relieved.exchange(state, "relieved"),
        losses.exchange(state));
  }
}
