package io.productify.optimizer.overload;

import io.productify.optimizer.capacity.Objective;
import io.productify.optimizer.metrics.Outcomes;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Optional;

/** Says in which way counted requests miss an objective. */
record Symptoms(Objective objective, OverloadSignals signals) {

  private static final MathContext TWO_DIGITS = new MathContext(2);

  boolean isHarmed(Outcomes outcomes) {
    return fails(outcomes)
        || isLate(outcomes)
        || signals.seconds() > LatencyBaseline.FAR * signals.baselineSeconds();
  }

  private boolean fails(Outcomes outcomes) {
    return 100 * (1 - outcomes.failedShare()) < objective.serviceLevel();
  }

  private boolean isLate(Outcomes outcomes) {
    return objective
        .latency()
        .filter(latency -> 100 * (1 - outcomes.slowShare().orElse(0)) < latency.percent())
        .isPresent();
  }

  /** Describes them for an operator. */
  String of(Optional<Outcomes> outcomes) {
    return outcomes
        .filter(read -> fails(read) && read.failedShare() >= read.slowShare().orElse(0))
        .map(read -> percent(read.failedShare()) + " of the requests fail")
        .or(
            () ->
                outcomes
                    .filter(this::isLate)
                    .map(
                        read ->
                            percent(read.slowShare().orElse(0))
                                + " of the answers exceed latency_ms"))
        .or(() -> outcomes.filter(this::isHarmed).map(read -> signals.comparison()))
        .orElse("requests were bad");
  }

  private static String percent(double share) {
    return BigDecimal.valueOf(100 * share).round(TWO_DIGITS).stripTrailingZeros().toPlainString()
        + " %";
  }
}
