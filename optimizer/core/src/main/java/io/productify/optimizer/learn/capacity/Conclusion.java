package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.capacity.RelievedHarm.Onset;
import io.productify.optimizer.learn.capacity.Shortage.Losses;
import io.productify.optimizer.learn.trial.Backoff;
import io.productify.optimizer.learn.trial.Trial;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Evaluates a scale-up test that has ended. It updates the estimate, gives the next verdict, and
 * tells the cause of the requests that were bad meanwhile.
 */
final class Conclusion {

  /**
   * A smaller share of the load is lost in its noise, so nobody sees whether it is answered later.
   */
  static final double NOTABLE_SHARE = 0.05;

  /** A verdict that had no room for a trial holds for this time at first. */
  private static final int UNTRIED_HOLD_SECONDS = 600;

  private final Shortage ended;
  private LearnedReplica model;
  private final Conditions conditions;

  /** The knee before the trial. */
  private final Knee knee;

  /** The refusals per second of a rate limiter that was known, and of one that is found now. */
  private final double known;

  private final double found;

  private final Sample harm;
  private final Sample relief;

  /** The rate of the probe that has started the test; 0 without one. */
  private double probedRate;

  Conclusion(Shortage ended, double limited, LearnedReplica model, Conditions conditions) {
    this.ended = ended;
    this.model = model;
    this.conditions = conditions;
    this.knee = model.knee(conditions.objective());
    this.known = limited;
    this.found =
        conditions.refusalsAreOverload().isPresent()
            ? 0
            : Math.max(lastingRefusals(), vanishedRefusals());
    this.harm = ended.harm().withoutRefusals(found);
    this.relief = ended.newest().withoutRefusals(found);
  }

  /**
   * The result.
   *
   * @param finding empty if nothing of the degradation remains
   * @param limited the refusals per second of a rate limiter
   */
  record Result(Optional<Finding> finding, double limited, Causes causes) {}

  /** A new verdict, and the time for which it holds unless it repeats the last one. */
  record Finding(Verdict verdict, int firstSeconds) {}

  /** Returns the updated estimate. */
  LearnedReplica learned() {
    return model;
  }

  /**
   * Draws it.
   *
   * @param before the verdict that held until now
   */
  Result draw(Verdict before, Probe probe) {
    probedRate = probe.failedRate();
    boolean expired = ended.trial().result() == Trial.Result.EXPIRED;
    boolean lacked =
        hasHelpedOnce()
            || (!hasRoom(expired ? relief : harm)
                && ended.trial().result() != Trial.Result.IN_VAIN
                && !ended.trial().madeItWorse());
    if (harm.requests() == 0 || relief.requests() == 0) {
      return new Result(
          finding(
              new Verdict(
                  Sample.NONE,
                  ended.newest(),
                  known + found > 0 ? known + found : before.limited()),
              Backoff.FIRST_SECONDS),
          known + found,
          Causes.NONE);
    }
    Verdict remainder = new Verdict(harm, relief, limiter(before));
    if (ended.trial().madeItWorse()) {
      // Such errors are not the usual ones, so the baseline learns nothing.
      return new Result(
          finding(remainder, Backoff.FIRST_SECONDS),
          known + found,
          causes(lacked, Math.max(0, knee.excess(harm)), false));
    }
    if (expired) {
      // The rounds that have helped tell the capacity, also if the last one had no room.
      if (updateCapacity() && !model.hasServed() && knee.violatesSlo(relief)) {
        // No rate was served well, and the replicas may be too few even now.
        model = model.lowered(relief.rate());
      }
      return new Result(afterTheDeadline(before, lacked), known + found, causes(lacked, 0, false));
    }
    measure();

    boolean corrected = updateCapacity();
    boolean remains = found > 0 || knee.isDegraded(relief) || ended.trial().isIneffective();
    Sample last = found > 0 && ended.newest().refused() == 0 ? ended.harm() : ended.newest();
    return new Result(
        remains ? finding(remainder, Backoff.FIRST_SECONDS) : Optional.empty(),
        known + found,
        causes(lacked || corrected, Math.max(0, knee.excess(last)), corrected));
  }

  private boolean hasHelpedOnce() {
    return ended.relieved().requests() > 0;
  }

  private boolean hasRoom(Sample sample) {
    return Fullness.of(sample, known, model, conditions.objective()) == Fullness.ROOM;
  }

  private static Optional<Finding> finding(Verdict verdict, int firstSeconds) {
    return Optional.of(new Finding(verdict, firstSeconds));
  }

  private double limiter(Verdict before) {
    return found > 0 ? known + found : before.limited();
  }

  /** Refusals that go on while replicas have room are a rate limiter's. */
  private double lastingRefusals() {
    Sample last = ended.newest();
    boolean room =
        hasRoom(last)
            ? ended.hasRoom() || !hasHelpedOnce()
            : ended.hasRoom()
                && last.hasMoreRoomThan(ended.harm())
                && !(knee.queues(last) && Fullness.refusalsReplaceAnswers(last, known, model));
    return room && goOn() ? last.refused() : 0;
  }

  private boolean goOn() {
    return ended.newest().refusedShare() > conditions.objective().allowed()
        && ended.trial().isIneffective();
  }

  /** So are many that have ended without being answered, at replicas that had room. */
  private double vanishedRefusals() {
    Sample before = ended.harm();
    double gained = ended.newest().load() - (before.load() - before.refused());
    boolean vanished =
        !goOn() && before.refusedShare() > NOTABLE_SHARE && gained < before.refused() / 4;
    return vanished && hasRoom(before) ? before.refused() : 0;
  }

  /**
   * At the highest count, degradation at replicas that are not saturated is left alone for a while.
   */
  private Optional<Finding> afterTheDeadline(Verdict before, boolean full) {
    if (hasHelpedOnce()) {
      return Optional.empty();
    }
    if (!ended.hasRoom() && found == 0 && isMild(full)) {
      model = new RelievedHarm(model, relief, relief, Onset.NONE, conditions).measured(false);
    } else if (found > 0 || (!full && !ended.hasRoom())) {
      Sample explained = ended.hasRoom() ? relief.withoutBadRequests() : relief;
      return finding(new Verdict(explained, explained, limiter(before)), UNTRIED_HOLD_SECONDS);
    }
    return Optional.empty();
  }

  /**
   * A queue that grows would have cost requests by now. And if a few errors come from the rate,
   * they will grow in the next probe.
   */
  private boolean isMild(boolean full) {
    return !knee.violatesSlo(relief) || (!full && knee.excess(relief) < Unloaded.OUTAGE);
  }

  private void measure() {
    if (conditions.measuresRate()) {
      boolean helped = ended.trial().hasHelped();
      model =
          new RelievedHarm(
                  model,
                  helped && hasHelpedOnce() ? ended.relieved() : harm,
                  relief,
                  Onset.NONE,
                  conditions)
              .measured(helped);
    }
  }

  /** Returns whether a lack of replicas explains the degradation before one of the rounds. */
  private boolean updateCapacity() {
    Knee unloaded =
        new Knee(
            relief.withResponseSeconds(model.seconds()),
            conditions.objective(),
            knee.usual(),
            knee.errorDrift());
    boolean severe =
        Stream.of(ended.first(), ended.relieved(), harm)
                .anyMatch(each -> each.requests() > 0 && knee.queues(each))
            && ended.losses().bad() > Unloaded.FEW_ERRORS * ended.losses().requests();
    Onset onset =
        new Onset(
            (1 - ended.first().failedShare()) * ended.first().load(),
            probedRate,
            severe,
            beganLikeAStall());
    Optional<RelievedHarm> shortage =
        ended.relievedHarms().stream()
            .map(each -> each.withoutRefusals(found))
            .filter(each -> each.requests() > 0 && unloaded.isClearlyPassed(each))
            .map(each -> new RelievedHarm(model, each, relief, onset, conditions))
            .filter(each -> each.cause() != RelievedHarm.Cause.ELSEWHERE)
            .findFirst();
    model = shortage.map(RelievedHarm::learned).orElse(model);
    return shortage.isPresent();
  }

  /**
   * Overloaded replicas answer at least what they have just served well, until their queues are so
   * long that clients leave. If they answer clearly less from the start, and no more has come,
   * something else has stopped them.
   */
  private boolean beganLikeAStall() {
    Sample first = ended.first();
    double served = model.lastServed().rate();
    return (1 + ProvenRate.MARGIN) * first.goodRate() < served
        && relief.load() / first.replicas() <= (1 + ProvenRate.MARGIN) * served;
  }

  /**
   * @param remaining share of the requests that is still bad, and so was not lost
   */
  private Causes causes(boolean lacked, double remaining, boolean corrected) {
    Losses losses = ended.losses();
    double lost = lacked ? Math.max(0, losses.bad() - remaining * losses.requests()) : 0;
    return new Causes(
        0,
        found > 0 && !lacked ? 0 : Math.max(0, losses.refused() - found * losses.refusedSeconds()),
        lost,
        Math.min(lost, losses.avoidable()),
        0,
        corrected);
  }
}
