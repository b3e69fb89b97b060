package io.productify.optimizer.load.source;

import java.util.Optional;

/**
 * The series of a server for language models, beside its first tokens. Those are the requests of
 * its convention, and their times are its response times.
 *
 * @param prompt counter of the prompt tokens that were computed, without the cached ones
 * @param cached counter of the prompt tokens that the prefix cache had
 * @param generated counter of the generated tokens
 * @param tokenTime histogram of the seconds between two tokens, without {@code _sum} or {@code
 *     _count}
 * @param waiting gauge of the requests that wait for a slot
 * @param running gauge of the requests in the batch
 * @param cache gauge of the used share of the key-value cache, 0 to 1
 * @param rejected counter of the requests that a full server did not take
 * @param firstTokenSeconds the default of the SLO: a bound of the histogram of first tokens
 */
public record ModelSeries(
    Selector prompt,
    Optional<Selector> cached,
    Selector generated,
    Selector tokenTime,
    Selector waiting,
    Selector running,
    Optional<Selector> cache,
    Optional<Selector> rejected,
    double firstTokenSeconds) {
  /** The prefix cache of a replica is taken to be warm at this age. */
  public static final int WARM_UP_SECONDS = 900;

  public ModelSeries {
    if (!(firstTokenSeconds > 0 && Double.isFinite(firstTokenSeconds))) {
      throw new IllegalArgumentException(
          "first_token_seconds must be a number above 0, was " + firstTokenSeconds);
    }
  }
}
