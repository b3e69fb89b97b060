package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * An experiment after harm that the capacity does not explain: half as many replicas again. Only if
 * they end the harm was it a lack of replicas. If they lessen it, another round follows. A round
 * without a verdict ends by the clock. Not thread-safe.
 */
public final class Trial {

  /** Replicas get this share of the rate at which the harm was seen. */
  public static final double RELIEF = 0.65;

  /** Below this share of that rate, the replicas have come. */
  public static final double RELIEVED = 0.8;

  /** Harm is over when so many bad requests were to be expected, and a twentieth of them came. */
  public static final double MISSING_EVENTS = 5;

  public static final double REMNANT = 0.05;

  /** Time that a round waits for its replicas beyond their startup, as for a new node. */
  public static final int WAITING_SECONDS = 600;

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
          state.number("rate", rate),
          (int) state.whole("replicas", replicas),
          state.number("requests", requests),
          state.number("share", share),
          state.number("failed_share", failedShare),
          state.number("response_seconds", responseSeconds));
    }
  }

  private long sinceEpochSecond;
  private long roundEpochSecond;

  /** The rate of one replica when the round began. */
  private double roundRate;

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
    this.roundEpochSecond = sinceEpochSecond;
    this.roundRate = harm.rate();
  }

  Trial copy() {
    Trial copy = new Trial(harm, sinceEpochSecond, lost);
    copy.lessened = lessened;
    copy.roundEpochSecond = roundEpochSecond;
    copy.roundRate = roundRate;
    copy.missingEvents = missingEvents;
    copy.relievedSeconds = relievedSeconds;
    return copy;
  }

  void exchange(Checkpoint state) {
    sinceEpochSecond = state.whole("since", sinceEpochSecond);
    harm = harm.exchange(state.part("harm"));
    lessened = lessened.exchange(state.part("lessened"));
    roundEpochSecond = state.whole("round_since", Math.max(roundEpochSecond, sinceEpochSecond));
    roundRate = state.number("round_rate", roundRate > 0 ? roundRate : harm.rate());
    lost = state.number("lost", lost);
    relievedSeconds = state.whole("relieved_seconds", relievedSeconds);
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

  /**
   * Tells whether the round is past its deadline, or as far in the future because the clock was set
   * back.
   */
  boolean isOverdue(long epochSecond, long verdictSeconds) {
    return Math.abs(epochSecond - roundEpochSecond) > WAITING_SECONDS + 2 * verdictSeconds;
  }

  /** Returns the rate of one replica at which the round would have shown whether replicas help. */
  double relievedRate() {
    return RELIEVED * roundRate;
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
    boolean less = isLess(now);
    // A load that has grown as fast as the count leaves nothing tried.
    if (relievedSeconds >= Math.min(patienceSeconds, 60) && (less || now.rate() >= harm.rate())) {
      lessened = less ? harm : lessened;
      harm = now;
      roundEpochSecond = sample.endEpochSecond();
      roundRate = now.rate();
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
    boolean fewer = now.share() < harm.share() / 2 && isSurelyLess(now, Harm::share);
    boolean answered =
        1 - now.failedShare() > gain * (1 - harm.failedShare())
            && isSurelyLess(now, Harm::failedShare);
    return fewer || answered || (harm.isSlowness() && (hidden || sooner));
  }

  /**
   * Compares two binomial shares. A harm that lasts is tried every hour, so chance would soon
   * lessen it.
   */
  private boolean isSurelyLess(Harm now, ToDoubleFunction<Harm> share) {
    double before = share.applyAsDouble(harm);
    double after = share.applyAsDouble(now);
    double mean = (before + after) / 2;
    return before - after
        > CapacityLearner.SIGNIFICANT
            * Math.sqrt(mean * (1 - mean) * (1 / harm.requests() + 1 / now.requests()));
  }
}
