package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.util.Optional;

/**
 * An experiment after harm that the capacity does not explain: half as many replicas again. Only if
 * they end the harm was it a lack of replicas. If they lessen it, another round follows. Not
 * thread-safe.
 */
final class Trial {

  /** Replicas get this share of the rate at which the harm was seen. */
  private static final double RELIEF = 0.65;

  /** Below this share of that rate, the replicas have come. */
  private static final double RELIEVED = 0.8;

  /** Harm is over when so many bad requests were to be expected, and a twentieth of them came. */
  private static final double MISSING_EVENTS = 5;

  private static final double REMNANT = 0.05;

  /** What a further sample shows. */
  enum Verdict {
    /** Nothing yet. */
    OPEN,
    /** The harm ended when the replicas came. */
    HELPED,
    /** The harm ended before they came. */
    PASSED,
    /** The harm lasts with them. */
    IN_VAIN
  }

  /**
   * Harm at a rate.
   *
   * @param rate requests per second of one replica
   * @param share bad requests beyond the background
   */
  record Harm(
      double rate,
      int replicas,
      double requests,
      double share,
      double failedShare,
      double responseSeconds) {

    static final Harm NONE = new Harm(0, 0, 0, 0, 0, 0);

    static Harm of(Sample sample, double share) {
      return new Harm(
          sample.rate(),
          sample.fewest(),
          sample.requests(),
          share,
          sample.failedShare(),
          sample.responseSeconds());
    }

    /** Returns the requests that spend the budget: slow ones only with a latency objective. */
    double lost(Objective objective) {
      return requests
          * Math.max(0, objective.latency().isPresent() ? share : Math.min(share, failedShare));
    }

    boolean isSlowness() {
      return failedShare < share / 2;
    }

    private Harm exchange(Checkpoint state) {
      return new Harm(
          state.number(rate),
          (int) state.whole(replicas),
          state.number(requests),
          state.number(share),
          state.number(failedShare),
          state.number(responseSeconds));
    }
  }

  private long sinceEpochSecond;
  private Harm harm;

  /** The harm of the round before, which more replicas have lessened. */
  private Harm lessened = Harm.NONE;

  private double lost;
  private double missingEvents;
  private long relievedSeconds;

  Trial(Harm harm, long sinceEpochSecond, double lost) {
    this.harm = harm;
    this.sinceEpochSecond = sinceEpochSecond;
    this.lost = lost;
  }

  Trial copy() {
    Trial copy = new Trial(harm, sinceEpochSecond, lost);
    copy.lessened = lessened;
    copy.missingEvents = missingEvents;
    copy.relievedSeconds = relievedSeconds;
    return copy;
  }

  void exchange(Checkpoint state) {
    sinceEpochSecond = state.whole(sinceEpochSecond);
    harm = harm.exchange(state);
    lessened = lessened.exchange(state);
    lost = state.number(lost);
    relievedSeconds = state.whole(relievedSeconds);
  }

  Harm harm() {
    return harm;
  }

  Optional<Harm> lessened() {
    return Optional.of(lessened).filter(earlier -> earlier.replicas() > 0);
  }

  long sinceEpochSecond() {
    return sinceEpochSecond;
  }

  /** Returns the requests that were bad beyond the background since the harm began. */
  double lost() {
    return lost;
  }

  /** Returns the replicas to try at a load: no more than if it had grown by half. */
  int replicas(double requestsPerSecond) {
    double atFirst = harm.rate() * harm.replicas();
    double load = Math.max(atFirst, Math.min(requestsPerSecond, atFirst / RELIEF));
    // A load that each new replica raises was hidden by the overload, and takes a new round.
    return (int) Math.ceil((relievedSeconds > 0 ? atFirst : load) / (RELIEF * harm.rate()));
  }

  /**
   * Judges a sample.
   *
   * @param now its harm
   * @param patienceSeconds time for which the harm may outlast the lack of replicas
   */
  Verdict judge(Sample sample, Harm now, Objective objective, int patienceSeconds) {
    lost += now.lost(objective);
    boolean relieved =
        now.replicas() > harm.replicas()
            && (now.rate() <= RELIEVED * harm.rate() || now.replicas() >= replicas(0));
    if (now.share()
        <= Math.max(Math.min(objective.allowed(), harm.share() / 2), REMNANT * harm.share())) {
      double event = harm.isSlowness() ? objective.slowWeight() : 1;
      missingEvents += now.requests() * harm.share() / event;
      if (missingEvents < MISSING_EVENTS) {
        return Verdict.OPEN;
      }
      return sample.most() > harm.replicas() ? Verdict.HELPED : Verdict.PASSED;
    }
    missingEvents = 0;
    if (!relieved) {
      // The first sample may have covered only the beginning of the harm.
      harm =
          now.replicas() <= harm.replicas()
                  && now.share() > harm.share()
                  && now.rate() <= harm.rate() / RELIEVED
              ? now
              : harm;
      return Verdict.OPEN;
    }
    relievedSeconds += sample.seconds();
    if (relievedSeconds >= Math.min(patienceSeconds, 60) && isLess(now)) {
      lessened = harm;
      harm = now;
      relievedSeconds = 0;
    }
    return relievedSeconds >= patienceSeconds ? Verdict.IN_VAIN : Verdict.OPEN;
  }

  /**
   * Overloaded replicas answer more requests, or fail fewer, or answer sooner when they are more.
   */
  private boolean isLess(Harm now) {
    double gain = 1 + ((double) now.replicas() / harm.replicas() - 1) / 2;
    boolean hidden = now.rate() * now.replicas() > gain * harm.rate() * harm.replicas();
    boolean sooner =
        now.responseSeconds() > 0 && now.responseSeconds() * gain < harm.responseSeconds();
    return now.share() < harm.share() / 2
        || 1 - now.failedShare() > gain * (1 - harm.failedShare())
        || (harm.isSlowness() && (hidden || sooner));
  }
}
