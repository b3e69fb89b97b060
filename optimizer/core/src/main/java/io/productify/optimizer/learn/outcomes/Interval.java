package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.capacity.Sample;
import io.productify.optimizer.learn.trial.Trial;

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

  /**
   * Returns the requests as the learning of a capacity sees them. While the load is in doubt,
   * reporters that were not counted are taken to refuse the same share.
   *
   * @param usualSeconds stands in for an unknown response time
   */
  public Sample asSample(double usualSeconds) {
    double refusedShare = refused / (requests + refused);
    boolean whole = requests == 0 || (refused > 0 && most > 0);
    double all = whole ? requests + refused : load / (1 - refusedShare);
    return new Sample(
        endEpochSecond,
        seconds,
        counted(),
        fewest,
        all,
        2 * all / (fewest + Math.max(fewest, most)),
        badShare(),
        refusedShare,
        slowShare,
        responseSeconds > 0 ? responseSeconds : usualSeconds);
  }

  /** Returns its good responses as the reading of a scale-up test. */
  public Trial.Reading reading() {
    return new Trial.Reading(endEpochSecond, Math.max(fewest, most), requests - bad, 1);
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
}
