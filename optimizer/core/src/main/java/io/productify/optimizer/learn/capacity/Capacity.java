package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.DoubleUnaryOperator;
import java.util.function.Supplier;

/**
 * The learned capacity of a replica.
 *
 * @param requestsPerSecond the rate of one replica up to which the objectives hold
 * @param basis what it rests on
 * @param drop its last large fall, for a day
 * @param badShare share of the requests that is bad, by the load divided by this capacity
 * @param points what replicas have served, by rising rate
 */
public record Capacity(
    double requestsPerSecond,
    Basis basis,
    Evidence evidence,
    Optional<Drop> drop,
    DoubleUnaryOperator badShare,
    Supplier<List<Point>> points) {

  /**
   * The figures behind a capacity.
   *
   * @param sinceEpochSecond when the proven rate was last set
   * @param provenRate requests per second that one replica is known to serve well
   * @param unloadedSeconds the response time without waiting
   */
  public record Evidence(long sinceEpochSecond, double provenRate, double unloadedSeconds) {

    /** Returns the requests that one replica works on at that rate. */
    public double concurrencyLimit() {
      return provenRate * unloadedSeconds;
    }

    /** Returns the response time at the knee. */
    public double kneeSeconds() {
      return provenRate > 0
          ? Knee.inProgress(concurrencyLimit(), Slowness.KNEE) / provenRate
          : Slowness.KNEE * unloadedSeconds;
    }
  }

  /** The bound of a capacity. */
  public enum Basis {
    /** No harm was seen up to the typed capacity. */
    TYPED,
    /** No harm was seen yet, and a replica may serve more. */
    LOWER_BOUND,
    /** Higher rates did harm. */
    LIMIT;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * A fall of the capacity: harm at a rate that had done none.
   *
   * @param before requests per second until then
   * @param release whether the replicas had just been replaced
   */
  public record Drop(long epochSecond, double before, boolean release) {}

  /**
   * The requests at one rate of a replica.
   *
   * @param badShare share of them that was bad, in the unit of the error budget
   * @param responseSeconds their mean response time; 0 if it is not known
   */
  public record Point(
      double requestsPerSecond, double requests, double badShare, double responseSeconds) {}
}
