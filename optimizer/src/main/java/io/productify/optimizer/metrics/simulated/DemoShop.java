package io.productify.optimizer.metrics.simulated;

import io.productify.optimizer.metrics.Outcomes;
import java.util.OptionalDouble;
import java.util.OptionalInt;

/**
 * The replicas of the recording {@code bookshop}, which begins at 07:30. They shed load. On the
 * first day a release at 14:30 is 30 % slower, and from 16:00 to 16:40 the database is down.
 */
public final class DemoShop {

  /** Requests per second of a saturated replica, before the release. */
  public static final int THROUGHPUT = 160;

  private static final int RELEASE_MINUTE = 7 * 60;
  private static final int OUTAGE_MINUTE = 8 * 60 + 30;
  private static final int OUTAGE_MINUTES = 40;
  private static final int DAY_MINUTES = 1440;
  private static final int RECENT_MINUTES = 15;

  private static final ReplicaModel FIRST =
      new ReplicaModel(ReplicaKind.SHEDDING, THROUGHPUT, OptionalDouble.empty());
  private static final ReplicaModel SLOWER =
      new ReplicaModel(ReplicaKind.SHEDDING, 0.7 * THROUGHPUT, OptionalDouble.empty());

  private DemoShop() {}

  /** Returns a replica in a minute of the recording. */
  public static ReplicaModel replica(long minute) {
    return minute >= RELEASE_MINUTE && minute < DAY_MINUTES ? SLOWER : FIRST;
  }

  /** Returns the outcomes that a proxy counts in a step that ends in a minute of the recording. */
  public static Outcomes outcomes(
      long minute, int seconds, double requestsPerSecond, int replicas) {
    boolean down = minute >= OUTAGE_MINUTE && minute < OUTAGE_MINUTE + OUTAGE_MINUTES;
    boolean released = minute >= RELEASE_MINUTE && minute < RELEASE_MINUTE + RECENT_MINUTES;
    ReplicaModel.Answers answers =
        ReplicaModel.counted(
            replica(minute).at(requestsPerSecond, replicas),
            requestsPerSecond * seconds,
            down ? 1 : 0,
            minute);
    return new Outcomes(
        seconds,
        requestsPerSecond,
        answers.failedShare(),
        OptionalDouble.empty(),
        OptionalDouble.of(answers.responseSeconds()),
        new Outcomes.Replicas(
            OptionalInt.empty(), OptionalInt.empty(), OptionalDouble.of(released ? 1 : 0)));
  }
}
