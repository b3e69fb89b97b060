package io.productify.optimizer.simulation.service;

/**
 * The requests that ended in a step. All figures are per second; {@code NaN} if the load was not
 * recorded.
 *
 * @param counted as the proxy counts them, retries included
 * @param sent as the clients count them
 * @param lost those of the clients that were refused, dropped or too slow, after their retries. The
 *     errors of a dependency are left out, because no count prevents them
 * @param attempts those that were sent, and each retry
 * @param lostAttempts the attempts that were refused, dropped or too slow, whether a retry then
 *     succeeded or not
 * @param waiting the time that requests have waited for a worker, as a multiple of their work
 */
public record Traffic(
    Counted counted,
    double sent,
    double lost,
    double attempts,
    double lostAttempts,
    double waiting) {

  /** Creates the traffic of a service that plays no single requests. */
  public Traffic(Counted counted, double sent, double lost) {
    this(counted, sent, lost, sent, lost, 0);
  }

  /**
   * The rates of a proxy's counters.
   *
   * @param requests without those that got a 429 or 404
   * @param failed requests with a 5xx status
   * @param seconds the sum of the response times
   * @param within requests up to each bound of the histogram
   */
  public record Counted(
      double requests, double failed, double seconds, double[] within, ClientErrors clientErrors) {

    /** Creates rates without a 4xx status. */
    public Counted(double requests, double failed, double seconds, double[] within) {
      this(requests, failed, seconds, within, new ClientErrors(0, 0, 0));
    }
  }

  /** The rates of the statuses 499, 429 and 404. */
  public record ClientErrors(double abandoned, double refused, double notFound) {}

  /** The time of an answer without work. */
  public static final double NO_WORK_SECONDS = 0.001;
}
