package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.Causes;
import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;

/**
 * Turns the newest requests, and the causes of the bad ones, into their entry in the error budget.
 *
 * @param before the intervals before the newest one
 * @param max the highest count of the effective limits
 */
record Bookkeeping(
    PlanningContext context,
    MetricsWindow window,
    NewestInterval newest,
    Intervals before,
    int max) {

  /**
   * A trial may end, and book its requests, without any new ones.
   *
   * @param each the requests per second that a replica serves
   * @param shed whether the refusals of an earlier span are bad. No trial can tell that
   */
  Optional<Booking> of(Optional<Interval> judged, Causes causes, double each, boolean shed) {
    Optional<Interval> promised = judged.filter(any -> newest.isPromised());
    if (promised.isEmpty() && (!newest.isPromised() || causes.lost() + causes.earlierShed() == 0)) {
      return Optional.empty();
    }
    boolean learns = context.parameters().learnsCapacity();
    double lost =
        promised
            .filter(seen -> seen.fewest() == 0 || !learns)
            .map(seen -> beyondCapacity(seen, each))
            .orElse(causes.lost());
    Booking.Requests own =
        promised.map(seen -> requests(seen, 0)).orElse(new Booking.Requests(0, 0, 0, 0, 0));
    double load =
        new WindowMeans(window).newestLoad() + promised.map(Interval::refused).orElse(0.0);
    boolean beyondMax = context.request().counts().current() >= max && load > max * each;
    double unavoidable = learns ? Math.min(lost, causes.lost() - causes.avoidable()) : 0;
    return Optional.of(
        new Booking(
            window.grid().endEpochSecond() - window.grid().stepSeconds(),
            load,
            new Booking.Requests(
                0,
                own.all() + causes.earlierShed(),
                own.failed() + causes.earlierShed(),
                own.slow(),
                lost),
            backfill(shed),
            beyondMax ? 0 : lost - unavoidable,
            Math.min(lost, causes.afterAProbe())));
  }

  /** Returns the bad requests of the load that is above the capacity of the replicas. */
  private static double beyondCapacity(Interval seen, double each) {
    return seen.counted()
        * Math.min(
            seen.badShare(),
            seen.fewest() == 0
                ? 1
                : Math.max(
                    0, 1 - seen.fewest() * each / Math.max(Double.MIN_NORMAL, seen.offered())));
  }

  private Optional<Booking.Requests> backfill(boolean shed) {
    return before
        .backfill(context.time())
        .flatMap(span ->
            newest
                .outcomes()
                .flatMap(Outcomes::backfill)
                .map(earlier -> newest.alone(earlier, span.seconds()))
                .map(seen -> requests(shed ? seen : seen.withRefused(0), span.ageSeconds())));
  }

  private static Booking.Requests requests(Interval seen, long ageSeconds) {
    return new Booking.Requests(
        ageSeconds,
        seen.counted(),
        seen.seconds() * (seen.bad() + seen.refused()),
        seen.seconds() * seen.requests() * seen.slowShare(),
        0);
  }
}
