package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;
import java.util.Objects;

/**
 * All that is learned of how model servers batch. Its measurements fade with requests and not with
 * time, so an idle night forgets nothing. Immutable.
 *
 * @param untilEpochSecond the time of the newest point that was learned
 */
public record Batching(
    TokenTimes times,
    LateTokens late,
    FirstTokenTarget target,
    Slots slots,
    Ranks ranks,
    long untilEpochSecond) {

  public static final Batching UNKNOWN =
      new Batching(
          TokenTimes.UNKNOWN,
          LateTokens.NONE,
          FirstTokenTarget.UNKNOWN,
          Slots.UNKNOWN,
          Ranks.UNKNOWN,
          0);

  /** At an SLO of 99 %, so many requests have about a thousand late ones. */
  private static final double REMEMBERED_REQUESTS = 100_000;

  /** Learns from the points of a window that are new; at first from all of them. */
  public Batching after(ModelWindow window) {
    int apart = Math.max(1, TokenTimes.PAIR_SECONDS / window.grid().stepSeconds());
    TokenTimes fitted = times;
    Slots most = slots;
    for (int i : window.after(untilEpochSecond).toArray()) {
      ModelWindow.Point point = window.at(i);
      if (window.isSettled(i) && window.isSettled(i - apart)) {
        fitted = fitted.after(window.at(i - apart), point, kept(point.requests()));
      }
      most = most.after(window.mostRunning(i), window.hasBacklog(i));
    }
    return new Batching(fitted, late, target, most, ranks, window.grid().endEpochSecond());
  }

  /** Adds the requests that came at a slack. */
  public Batching counting(double slack, double requests, double lateRequests) {
    return slack > 0 && Double.isFinite(slack) && requests > 0
        ? new Batching(
            times,
            late.after(slack, requests, lateRequests, kept(requests)),
            target,
            slots,
            ranks,
            untilEpochSecond)
        : this;
  }

  public Batching with(FirstTokenTarget next) {
    return new Batching(times, late, next, slots, ranks, untilEpochSecond);
  }

  public Batching with(Ranks next) {
    return new Batching(times, late, target, slots, next, untilEpochSecond);
  }

  private static double kept(double requests) {
    return Math.exp(-requests / REMEMBERED_REQUESTS);
  }

  /** Returns a number that changes whenever the state is worth saving again. */
  int revision() {
    return Objects.hash(slots.limit(), late.bins().size(), ranks.count());
  }

  Batching exchange(Checkpoint state) {
    return untilEpochSecond == 0 && !state.has("until")
        ? this
        : new Batching(
            times.exchange(state),
            late.exchange(state),
            target.exchange(state),
            slots.exchange(state),
            ranks.exchange(state),
            state.whole("until", untilEpochSecond));
  }
}
