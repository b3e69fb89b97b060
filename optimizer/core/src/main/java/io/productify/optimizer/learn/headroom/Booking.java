package io.productify.optimizer.learn.headroom;

import java.util.Optional;

/**
 * The counted requests that a plan adds to the error budget, once it is committed.
 *
 * @param epochSecond the beginning of the newest step
 * @param load its requests per second
 * @param backfill the requests of an earlier span that nobody has booked
 * @param avoidable the lost requests that a margin could have served within the limits
 * @param afterScaleDownTest the lost requests that one of the optimizer's own scale-down tests has
 *     caused. They are a part of {@link Requests#lost}
 */
public record Booking(
    long epochSecond,
    double load,
    Requests requests,
    Optional<Requests> backfill,
    double avoidable,
    double afterScaleDownTest) {

  /**
   * The requests of a span.
   *
   * @param ageSeconds time since its end
   * @param failed the bad ones
   * @param slow those that took longer than the latency
   * @param lost those that were bad for lack of replicas, in the units of the error budget. It may
   *     include earlier requests whose cause is known only now
   */
  public record Requests(long ageSeconds, double all, double failed, double slow, double lost) {}
}
