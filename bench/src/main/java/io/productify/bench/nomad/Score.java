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
      current = minute.bad() > 1 && 100 * minute.bad() > minute.sent() ? current + 1 : 0;
      longest = Math.max(longest, current);
    }
    return longest;
  }

  double goodPercent() {
    return 100.0 * good / sent;
  }
}
