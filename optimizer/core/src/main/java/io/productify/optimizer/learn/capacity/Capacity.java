package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.resource.MeasuredCapacity;
import io.productify.optimizer.learn.resource.Resource;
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
 * @param probed whether an overload would show, so that probes may try fewer replicas
 * @param measured the resources of a replica
 * @param drop its last large fall, for a day
 * @param badShare share of the requests that is bad, by the load divided by this capacity
 * @param points what replicas have served, by rising rate
 */
public record Capacity(
    double requestsPerSecond,
    Basis basis,
    boolean probed,
    MeasuredCapacity measured,
    Evidence evidence,
    Optional<Drop> drop,
    DoubleUnaryOperator badShare,
    Supplier<List<Point>> points) {

  /** A rate within this factor of one that was served counts as served. */
  private static final double NEAR = 1.1;

  /** Tells whether a replica was measured at the proven rate, which begins as an assumption. */
  public boolean wasSeen() {
    return points.get().stream()
        .anyMatch(point -> NEAR * point.requestsPerSecond() >= evidence.provenRate());
  }

  /**
   * Tells whether it rests neither on a setting, nor on a resource, nor on a rate that was seen.
   */
  public boolean isEstimate() {
    return switch (basis) {
      case TYPED, MEASURED -> false;
      case GUESS -> true;
      case LOWER_BOUND -> requestsPerSecond > NEAR * evidence.provenRate() || !wasSeen();
      case LIMIT -> requestsPerSecond > NEAR * evidence.provenRate();
    };
  }

  /** Tells whether nothing has shown that a replica serves no more. */
  public boolean isOpen() {
    return basis == Basis.LOWER_BOUND || basis == Basis.GUESS;
  }

  /** Returns it as a share of what a replica may serve. The rest counts as headroom. */
  public double usedShare() {
    return measured
        .earlierTarget()
        .filter(any -> measured.includesHeadroom(requestsPerSecond))
        .map(cpu -> Math.min(Resource.HIGHEST_UTILIZATION, cpu.target()))
        .orElse(1.0);
  }

  /** Returns the resource that sets this capacity, or else the one that would fill first. */
  public Optional<Resource> resource() {
    return measured.setting(requestsPerSecond).or(measured::limiting);
  }

  /** Returns the utilization of a resource at this capacity if that sets it, else its target. */
  public double target(Resource resource) {
    return Math.max(
        resource.target(), Math.min(resource.ceiling(), resource.utilizationAt(requestsPerSecond)));
  }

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
    /** The utilization of a resource allows no more. */
    MEASURED,

    /** No replica has been seen to serve well yet. */
    GUESS,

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
