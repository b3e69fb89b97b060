package io.productify.optimizer.learn.resource;

import java.util.Optional;

/**
 * The mean model server of the last minutes, in the terms of {@link TokenTimes}.
 *
 * @param demand the seconds of its GPU that a token takes now
 */
public record MeanReplica(
    ModelWindow.Point now, double fixedSeconds, double demand, boolean generates) {

  /**
   * The recent token time counts as much as the usual one at this utilization. Below it, it is
   * mostly noise.
   */
  private static final double TELLING_UTILIZATION = 0.1;

  /** Returns it; empty until token times have been measured. */
  public static Optional<MeanReplica> of(TokenTimes times, ModelWindow window) {
    ModelWindow.Point now = window.recent();
    if (!(times.requests() > 0 && now.isMeasured())) {
      return Optional.empty();
    }
    double used = Math.max(0, 1 - times.fixedSeconds() / now.tokenSeconds());
    return Optional.of(
        new MeanReplica(
            now,
            times.fixedSeconds(),
            (used + TELLING_UTILIZATION)
                / (now.tokens() + TELLING_UTILIZATION / times.secondsOfAToken()),
            window.generates()));
  }

  double utilization() {
    return Math.min(1, demand * now.tokens());
  }

  /** Returns the slack of {@link LateTokens} at some tokens per second. */
  public double slack(double tokensPerSecond, double limitSeconds) {
    return (1 - demand * tokensPerSecond) * limitSeconds / (demand * Math.max(1, now.prompt()));
  }

  /** By Little's law a replica runs its generated tokens per second times the token time. */
  double requestsInAFullCache() {
    return now.cache() > 0
        ? now.generated() * now.tokenSeconds() / now.cache()
        : Double.POSITIVE_INFINITY;
  }

  /** Returns the utilization at which it runs so many requests at once. */
  double utilizationWith(double running) {
    return running * demand / (running * demand + fixedSeconds * now.generated() / now.tokens());
  }
}
