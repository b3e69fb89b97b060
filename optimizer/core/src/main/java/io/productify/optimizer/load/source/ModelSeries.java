package io.productify.optimizer.load.source;

import java.util.Optional;

/**
 * The series of a server for language models, beside its first tokens. Those are the requests of
 * its convention, and their times are its response times.
 *
 * @param prompt counter of the prompt tokens that were computed, without the cached ones
 * @param cached counter of the prompt tokens that the prefix cache had
 * @param transferred counter of the prompt tokens that came from outside the server
 * @param generated counter of the generated tokens
 * @param tokenTime histogram of the seconds between two tokens, without {@code _sum} or {@code
 *     _count}
 * @param waiting gauge of the requests that wait for a slot
 * @param deferred gauge of those of them that wait for something else, such as an adapter
 * @param running gauge of the requests in the batch
 * @param cache gauge of the used share of the key-value cache, 0 to 1
 * @param rejected counter of the requests that a full server did not take; it need not name a model
 * @param split a series that only the servers of separate prefill and decode pools have
 * @param firstTokenSeconds the default of the SLO: a bound of the histogram of first tokens
 */
public record ModelSeries(
    Selector prompt,
    Optional<Selector> cached,
    Optional<Selector> transferred,
    Selector generated,
    Selector tokenTime,
    Selector waiting,
    Optional<Selector> deferred,
    Selector running,
    Optional<Selector> cache,
    Optional<Selector> rejected,
    Optional<Selector> split,
    double firstTokenSeconds) {
  /** The prefix cache of a replica is taken to be warm at this age. */
  public static final int WARM_UP_SECONDS = 900;

  /** The growth of a queue is measured over this time, which is about that of a rate. */
  public static final int GROWTH_SECONDS = 30;

  /** A server with requests hangs if it computes nothing for so long, and usual proxies give up. */
  public static final int HUNG_SECONDS = 60;

  public ModelSeries {
    if (!(firstTokenSeconds > 0 && Double.isFinite(firstTokenSeconds))) {
      throw new IllegalArgumentException(
          "first_token_seconds must be a number above 0, was " + firstTokenSeconds);
    }
  }
}
