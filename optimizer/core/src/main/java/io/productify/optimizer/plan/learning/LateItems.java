package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.queue.Partitions;
import io.productify.optimizer.learn.queue.Untold;
import io.productify.optimizer.plan.request.PlanningContext;
import java.time.Duration;
import java.util.Optional;

/**
 * The items of a queue whose time has run out, as far as the series tell them.
 *
 * @param isCounted whether finished items are counted
 * @param mayBeAtALimit whether the broker may be dropping items that nobody counts
 */
record LateItems(
    PlanningContext context, Partitions partitions, boolean isCounted, boolean mayBeAtALimit) {

  /** Returns why the series tell no late item at present; empty if they do. */
  private Optional<String> blindness() {
    return isCounted
        ? Optional.of("the backlog rests as at a limit, and nothing counts dropped items")
            .filter(any -> mayBeAtALimit)
        : Optional.of("no finished item is counted");
  }

  /**
   * Returns the untold time after some more seconds. A counter that has not begun yet hides nothing
   * until an item's time runs out.
   */
  Untold after(Untold past, int seconds) {
    boolean hides = isCounted ? untoldNow().isPresent() : partitions.deadlines(seconds).late() > 0;
    return past.plus(hides ? seconds : 0, context.now().getEpochSecond(), windowSeconds());
  }

  /** Returns the items of the last seconds for the error budget. */
  Booking.Requests due(int seconds, boolean inVain) {
    Partitions.Deadlines items =
        blindness().isPresent()
            ? new Partitions.Deadlines(0, 0, 0, 0)
            : partitions.deadlines(seconds);
    return new Booking.Requests(
        0,
        Math.max(0, items.all() - items.undecided()),
        items.late() + items.stuck(),
        0,
        inVain ? 0 : items.late());
  }

  /** Returns why the late share of the present is unknown; empty if it is known. */
  private Optional<String> untoldNow() {
    return blindness()
        .or(() ->
            Optional.of(
                    "items come to a topic that nobody reads: mend its consumer, or delete the group's offsets of it")
                .filter(any -> partitions.hasUnreadArrivals()))
        .or(() ->
            Optional.of(Math.round(partitions.undecided()))
                .filter(held -> held > 0)
                .map("workers hold %d items, which may be due later"::formatted));
  }

  private long windowSeconds() {
    return Duration.ofDays(context.parameters().serviceLevelWindowDays()).toSeconds();
  }

  /**
   * Returns why the late share of the promise's window is unknown. It is while the untold time
   * alone could have spent the error budget.
   *
   * @param promisedSeconds the time since the first plan
   */
  Optional<String> untold(Untold past, long promisedSeconds) {
    double allowed =
        Math.min(promisedSeconds, windowSeconds())
            * (1 - context.parameters().serviceLevel() / 100);
    return untoldNow()
        .or(() ->
            Optional.of(past.seconds())
                .filter(seconds -> seconds > allowed)
                .map("the series could not tell it for %d s"::formatted));
  }
}
