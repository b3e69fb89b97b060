package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Reads the parts of a document of version 1 that version 2 keeps in another form. */
record FirstVersion(Checkpoint document) {

  /** The numbers of an interval whose refusals waited for their cause. */
  private static final int INTERVAL_NUMBERS = 10;

  /** Returns the verdicts on an outage and on a rate limiter as one. */
  Verdict verdict() {
    Sample outage = Sample.NONE.exchange(document, "replica.outage");
    Checkpoint limiter = document.part("outcomes.refused.limiter");
    long limitedSince = limiter.whole("at", 0);
    return new Verdict(
        outage,
        outage,
        limitedSince > 0 ? limiter.number("refused.mean", 0) : 0,
        limitedSince > 0 && outage.requests() == 0
            ? new Backoff(limitedSince, Duration.ofDays(1).toSeconds())
            : Backoff.NONE.exchange(document.part("replica.outage")));
  }

  /** Returns the open trial, or else that of the refusals which waited, with these refusals. */
  Shortage withWaitingRefusals(Shortage open) {
    List<double[]> waiting =
        document.rows("outcomes.refused.waiting", INTERVAL_NUMBERS, Stream.empty()).toList();
    if (waiting.isEmpty()) {
      return open;
    }
    Shortage shortage = open.isOpen() ? open : trialOf(waiting.getLast());
    for (double[] row : waiting) {
      double refused = row[1] * row[9];
      shortage =
          shortage.with(
              shortage
                  .losses()
                  .plus(
                      new Shortage.Losses(
                          refused + row[1] * row[6], refused, refused, refused, row[1])));
    }
    return shortage;
  }

  private static Shortage trialOf(double[] row) {
    int replicas = Math.max(1, (int) row[3]);
    double offered = row[2] + row[9];
    double counted = row[6] + row[9];
    Sample harm =
        new Sample(
            (long) row[0],
            (int) row[1],
            row[1] * counted,
            replicas,
            offered,
            offered / replicas,
            (row[7] + row[9]) / counted,
            row[9] / counted,
            row[8],
            row[5]);
    return new Shortage(
        new Trial(
            new Trial.Reading(harm.endEpochSecond(), replicas, row[2], 1),
            (int) Math.ceil(replicas / Shortage.TRIAL_LOAD_SHARE)),
        harm,
        harm,
        Sample.NONE,
        Sample.NONE,
        Shortage.Losses.NONE);
  }
}
