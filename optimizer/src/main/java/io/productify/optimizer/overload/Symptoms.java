package io.productify.optimizer.overload;

import io.productify.optimizer.metrics.Slowness;
import io.productify.optimizer.capacity.Objective;
import io.productify.optimizer.metrics.SlowShare;
import io.productify.optimizer.outcomes.Interval;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Says in which way counted requests miss an objective. */
record Symptoms(Objective objective, OverloadSignals signals) {

  private static final MathContext TWO_DIGITS = new MathContext(2);

  boolean isHarmed(Interval outcomes) {
    return fails(outcomes)
        || isLate(outcomes)
        || signals.seconds() > Slowness.FACTOR * signals.baselineSeconds();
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
        .map(
            read ->
                percent(read.badShare())
                    + " of the requests "
                    + (read.refused() > read.bad() ? "are refused" : "fail"))
        .or(
            () ->
                outcomes
                    .filter(this::isLate)
                    .map(read -> percent(read.slowShare()) + " of the answers exceed latency_ms"))
        .or(() -> outcomes.filter(this::isHarmed).map(read -> signals.comparison()))
        .orElse("requests were bad");
  }

  /** Names the bound that a histogram lacks; empty if it can tell whether the latency is met. */
  Optional<String> doubt(SlowShare slow) {
    return objective
        .latency()
        .filter(slow::isInDoubt)
        .map(
            latency ->
                "the buckets cannot tell whether latency_ms is met (%s to %s exceed it): add a bound at %s s, %s"
                    .formatted(
                        percent(slow.least()),
                        percent(slow.most()),
                        plain(latency.seconds()),
                        Double.isFinite(slow.upperSeconds())
                            ? "between %s and %s"
                                .formatted(plain(slow.lowerSeconds()), plain(slow.upperSeconds()))
                            : "above " + plain(slow.lowerSeconds())));
  }

  static String limiter(double requestsPerSecond) {
    return "a rate limiter refuses %s requests/s, which are no load"
        .formatted(
            BigDecimal.valueOf(requestsPerSecond)
                .round(TWO_DIGITS)
                .stripTrailingZeros()
                .toPlainString());
  }

  private static String plain(double seconds) {
    return BigDecimal.valueOf(seconds)
        .round(MathContext.DECIMAL32)
        .stripTrailingZeros()
        .toPlainString();
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(100 * share).round(TWO_DIGITS).stripTrailingZeros().toPlainString()
        + " %";
  }
}
