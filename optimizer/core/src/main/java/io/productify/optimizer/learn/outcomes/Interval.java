package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;
import java.util.List;

/**
 * The requests between two plans. Rates are per second.
 *
 * @param load the load without the refused requests, also of the reporters that were not counted
 * @param fewest fewest replicas that served in it
 * @param most most replicas that may have served in it; 0 if that or the load is not known
 * @param responseSeconds mean response time; 0 if it is not known
 * @param requests the counted ones, without the refused ones
 * @param bad those of them that failed, or were abandoned beyond the usual ones
 * @param slowShare share of the answers that surely exceeded the latency
 * @param refused the refused requests; once they are judged, only those of full replicas
 */
public record Interval(
    long endEpochSecond,
    int seconds,
    double load,
    int fewest,
    int most,
    double responseSeconds,
    double requests,
    double bad,
    double slowShare,
    double refused) {

  private static final int NUMBERS = 10;

  /** Returns the load with the refused requests. */
  public double offered() {
    return load + refused;
  }

  /** Returns the number of counted requests, with the refused ones. */
  public double counted() {
    return (requests + refused) * seconds;
  }

  /** Returns the share of the requests that was bad or refused. */
  public double badShare() {
    return bad + refused > 0 ? Math.min(1, (bad + refused) / (requests + refused)) : 0;
  }

  public Interval withRefused(double rate) {
    return new Interval(
        endEpochSecond,
        seconds,
        load,
        fewest,
        most,
        responseSeconds,
        requests,
        bad,
        slowShare,
        rate);
  }

  /**
   * Returns the requests in progress at each of some replicas, by Little's law; without a response
   * time, the rate of each.
   */
  double inProgress(int replicas) {
    return load * (responseSeconds > 0 ? responseSeconds : 1) / Math.max(1, replicas);
  }

  static List<Interval> exchange(Checkpoint state, String name, List<Interval> all) {
    return state.rows(name, NUMBERS, all.stream().map(Interval::row)).map(Interval::of).toList();
  }

  private double[] row() {
    return new double[] {
      (double) endEpochSecond,
      seconds,
      load,
      fewest,
      most,
      responseSeconds,
      requests,
      bad,
      slowShare,
      refused
    };
  }

  private static Interval of(double[] row) {
    return new Interval(
        (long) row[0],
        (int) row[1],
        row[2],
        (int) row[3],
        (int) row[4],
        row[5],
        row[6],
        row[7],
        row[8],
        row[9]);
  }
}
