package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.Objective;
import io.productify.optimizer.learn.capacity.Sample;
import io.productify.optimizer.learn.outcomes.Interval;
import java.util.Optional;

/** Says in which way counted requests miss an objective. */
record Symptoms(Objective objective, ResponseTimes times) {

  boolean isDegraded(Interval outcomes) {
    return fails(outcomes) || isLate(outcomes) || times.areSlow();
  }

  private boolean fails(Interval outcomes) {
    return 100 * (1 - outcomes.badShare()) < objective.serviceLevel();
  }

  private boolean isLate(Interval outcomes) {
    return objective
        .latency()
        .filter(latency -> 100 * (1 - outcomes.slowShare()) < latency.percent())
        .isPresent();
  }

  /** Describes them for an operator. */
  String of(Optional<Interval> outcomes) {
    return outcomes
        .filter(read -> fails(read) && read.badShare() >= read.slowShare())
        .map(read ->
            percent(read.badShare())
                + " of the requests "
                + (read.refused() > read.bad() ? "are refused" : "fail"))
        .or(() ->
            outcomes
                .filter(this::isLate)
                .map(read -> percent(read.slowShare()) + " of the responses exceed latency_ms"))
        .or(() -> outcomes.filter(this::isDegraded).map(read -> times.comparison()))
        .orElse("replicas seemed short");
  }

  /** Describes a harm that the newest requests no longer show. */
  String before(Sample harm) {
    return harm.failedShare() > objective.allowed()
        ? percent(harm.failedShare()) + " of the requests failed"
        : "responses took %s instead of %s"
            .formatted(
                ResponseTimes.millis(harm.responseSeconds()),
                ResponseTimes.millis(times.baselineSeconds()));
  }

  static String limiter(double requestsPerSecond) {
    return "a rate limiter refuses %s requests/s, which are no load"
        .formatted(ResponseTimes.twoDigits(requestsPerSecond));
  }

  private static String percent(double share) {
    return ResponseTimes.twoDigits(100 * share) + " %";
  }
}
