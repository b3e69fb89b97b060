package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.util.Objects;
import java.util.Optional;

/**
 * All that counted requests have taught about the replicas of an application. No part of it is
 * changed once it is in here.
 *
 * @param firstEpochSecond time of the first outcomes; 0 before them
 * @param untilEpochSecond end of the newest outcomes; 0 before the first
 * @param recalled whether the history was looked at
 */
public record ReplicaKnowledge(
    CapacityLearner capacity,
    StartupTime startup,
    ServingReplicas serving,
    long firstEpochSecond,
    long untilEpochSecond,
    boolean recalled) {

  /** Before the first request. */
  public static final ReplicaKnowledge NONE =
      new ReplicaKnowledge(
          new CapacityLearner(), StartupTime.UNKNOWN, ServingReplicas.UNKNOWN, 0, 0, false);

  /** The version of the saved form. */
  private static final String BEGIN = "1 ";

  /** A smaller change of the capacity waits for the next hour. */
  private static final double WORTH_SAVING = 0.02;

  private static final int HOUR_SECONDS = 3600;

  /** Returns the knowledge of a replica that is guessed to serve some requests per second. */
  public static ReplicaKnowledge guessing(double requestsPerSecond) {
    CapacityLearner guess = new CapacityLearner();
    guess.assume(requestsPerSecond);
    return new ReplicaKnowledge(guess, StartupTime.UNKNOWN, ServingReplicas.UNKNOWN, 0, 0, true);
  }

  /** Reads a saved text; empty if it is damaged or of another version. */
  public static Optional<ReplicaKnowledge> read(String text) {
    Checkpoint sized = new Checkpoint(BEGIN);
    NONE.exchange(sized);
    return Checkpoint.read(BEGIN, text, sized.size()).map(NONE::exchange);
  }

  /** Returns the text to save. */
  public String text() {
    Checkpoint state = new Checkpoint(BEGIN);
    exchange(state);
    return state.text();
  }

  private ReplicaKnowledge exchange(Checkpoint state) {
    CapacityLearner learner = capacity.copy();
    learner.exchange(state);
    return new ReplicaKnowledge(
        learner,
        startup.exchange(state),
        serving,
        state.whole(firstEpochSecond),
        state.whole(untilEpochSecond),
        state.whole(recalled ? 1 : 0) == 1);
  }

  /**
   * Returns what was saved later by another instance, with the orders and counts that this one has
   * seen.
   */
  public ReplicaKnowledge updatedBy(ReplicaKnowledge saved) {
    return saved.untilEpochSecond < untilEpochSecond
            || (untilEpochSecond > 0 && saved.untilEpochSecond == untilEpochSecond)
        ? this
        : new ReplicaKnowledge(
            saved.capacity,
            new StartupTime(saved.startup.seconds(), startup.order()),
            serving,
            saved.firstEpochSecond,
            saved.untilEpochSecond,
            saved.recalled);
  }

  public ReplicaKnowledge with(StartupTime next) {
    return new ReplicaKnowledge(
        capacity, next, serving, firstEpochSecond, untilEpochSecond, recalled);
  }

  /**
   * Returns a number that changes whenever the knowledge is worth saving again, at least hourly.
   */
  public int revision() {
    return Objects.hash(
        Math.round(Math.log1p(capacity.saved()) / WORTH_SAVING),
        capacity.trialReplicas(0),
        startup.seconds(),
        untilEpochSecond / HOUR_SECONDS);
  }
}
