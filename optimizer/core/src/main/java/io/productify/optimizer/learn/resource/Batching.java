package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Objects;

/**
 * All that is learned of how model servers batch. It fades with requests and not with time, so an
 * idle night forgets nothing. Immutable.
 *
 * @param slots the most requests that a replica has run at once; after a backlog, those that the
 *     busiest one ran in it
 * @param untilEpochSecond the time of the newest point that was learned
 */
public record Batching(TokenTimes times, LateTokens late, double slots, long untilEpochSecond) {
  public static final Batching UNKNOWN = new Batching(TokenTimes.UNKNOWN, LateTokens.NONE, 0, 0);

  /** At an SLO of 99 %, so many requests have about a thousand late ones. */
  private static final double REMEMBERED_REQUESTS = 100_000;

  /** Learns from the points of a window that are new; at first from all of them. */
  public Batching after(ModelWindow window, double limitSeconds) {
    TokenTimes fitted = times;
    double most = slots;
    for (int i : window.after(untilEpochSecond).toArray()) {
      ModelWindow.Point point = window.at(i);
      fitted = point.isMeasured() ? fitted.after(point, kept(point.requests())) : fitted;
      double running = window.mostRunning(i);
      most = running > (window.hasBacklog(i) ? 0 : most) ? running : most;
    }
    return new Batching(fitted, late.judgedBy(limitSeconds), most, window.grid().endEpochSecond());
  }

  /** Adds the requests that came while a replica had some tokens per second to compute. */
  public Batching counting(double tokensPerSecond, double requests, double lateRequests) {
    return tokensPerSecond > 0 && Double.isFinite(tokensPerSecond) && requests > 0
        ? new Batching(
            times,
            late.after(tokensPerSecond, requests, lateRequests, kept(requests)),
            slots,
            untilEpochSecond)
        : this;
  }

  private static double kept(double requests) {
    return Math.exp(-requests / REMEMBERED_REQUESTS);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  int revision() {
    return Objects.hash(slots, late.bins().size());
  }

  Batching exchange(Checkpoint state) {
    return untilEpochSecond == 0 && !state.has("until")
        ? this
        : new Batching(
            times.exchange(state),
            late.exchange(state),
            state.number("slots", slots),
            state.whole("until", untilEpochSecond));
  }
}
