package io.productify.bench.nomad;

import io.productify.e2e.stand.Answer;
import io.productify.e2e.stand.Job.Life;
import java.time.Instant;
import java.util.List;

/**
 * The served requests and the cost of a job in some time.
 *
 * @param sent requests
 * @param good those of them that got 2xx before their client gave up
 */
record Score(long sent, long good, double replicaSeconds) {

  private static final int MINUTES_BETWEEN_INCIDENTS = 10;

  static Score between(List<Answer> answers, List<Life> lives, Instant from, Instant to) {
    List<Answer> due = answers.stream().filter(answer -> answer.isBetween(from, to)).toList();
    return new Score(
        due.size(),
        due.stream().filter(Answer::isServed).count(),
        lives.stream().mapToDouble(life -> life.secondsBetween(from, to)).sum());
  }

  long bad() {
    return sent - good;
  }

  /**
   * Returns the most minutes in a row that each lost over 1 % of the requests, and more than one.
   */
  static int longestHarm(List<Score> minutes) {
    int longest = 0;
    int current = 0;
    for (Score minute : minutes) {
      current = minute.isHarm() ? current + 1 : 0;
      longest = Math.max(longest, current);
    }
    return longest;
  }

  /** Counts the runs of such minutes. Those with fewer than ten good ones between them are one. */
  static int incidents(List<Score> minutes) {
    int incidents = 0;
    int good = MINUTES_BETWEEN_INCIDENTS;
    for (Score minute : minutes) {
      incidents += minute.isHarm() && good >= MINUTES_BETWEEN_INCIDENTS ? 1 : 0;
      good = minute.isHarm() ? 0 : good + 1;
    }
    return incidents;
  }

  private boolean isHarm() {
    return bad() > 1 && 100 * bad() > sent;
  }

  double goodPercent() {
    return 100.0 * good / sent;
  }
}
