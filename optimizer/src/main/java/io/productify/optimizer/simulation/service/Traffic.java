package io.productify.optimizer.simulation.service;

/**
 * The requests that ended in a step. All figures are per second; {@code NaN} if the load was not
 * recorded.
 *
 * @param counted as the proxy counts them, retries included
 * @param sent as the clients count them
 * @param lost those of the clients that were refused, dropped or too slow, after their retries. The
 *     errors of a dependency are left out, because no count prevents them
 */
public record Traffic(Counted counted, double sent, double lost) {

  /**
   * The rates of a proxy's counters.
   *
   * @param failed requests with a 5xx status
   * @param seconds the sum of the response times
   * @param within requests up to each bound of the histogram
   */
  public record Counted(double requests, double failed, double seconds, double[] within) {}
}
