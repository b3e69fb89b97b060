package io.productify.optimizer.plan.demand;

import io.productify.optimizer.load.Allocation;
import java.util.OptionalDouble;

/**
 * The capacity and the cost of one replica.
 *
 * @param capacity demand units served by one replica in one step, positive and finite
 * @param costPerHour cost units for one replica running one hour, at least 0 and finite
 * @param requestsPerSecond requests served by one replica at the usual response time; {@code NaN}
 *     where no load was read
 * @param guessed whether only its size tells them: nothing is typed or learned, and no response
 *     time is measured
 */
public record ReplicaProfile(
    double capacity, double costPerHour, double requestsPerSecond, boolean guessed) {

  /** A replica whose capacity is known. */
  public ReplicaProfile(double capacity, double costPerHour, double requestsPerSecond) {
    this(capacity, costPerHour, requestsPerSecond, false);
  }

  /** A replica of which only capacity and cost are known. */
  public ReplicaProfile(double capacity, double costPerHour) {
    this(capacity, costPerHour, Double.NaN);
  }

  public ReplicaProfile {
    if (!(capacity > 0) || Double.isInfinite(capacity)) {
      throw new InvalidCapacityException(
          "capacity per replica must be positive and finite, was " + capacity);
    }
    if (!(costPerHour >= 0) || Double.isInfinite(costPerHour)) {
      throw new InvalidCapacityException(
          "cost per replica must be at least 0 and finite, was " + costPerHour);
    }
  }

  /** Returns the same replica with its request rate. */
  public ReplicaProfile serving(double rate) {
    return new ReplicaProfile(capacity, costPerHour, rate);
  }

  public ReplicaProfile asGuess() {
    return new ReplicaProfile(capacity, costPerHour, requestsPerSecond, true);
  }

  /**
   * Computes the capacity and the cost of one replica from its allocation.
   *
   * <pre>
   *   capacity = cpu * cpuCapacity + (mem / 1024^3) * memCapacity
   *   cost     = cpu * cpuMhzHour  + (mem / 1024^3) * memGibHour
   * </pre>
   *
   * @param capacityOf demand units per MHz and per GiB
   * @param costOf cost units per MHz and hour, and per GiB and hour
   */
  public record CostModel(Coefficients capacityOf, Coefficients costOf) {

    private static final double BYTES_PER_GIB = 1024.0 * 1024.0 * 1024.0;

    /** 0.001 demand units per MHz, none per GiB; 0.002 per MHz and hour, 0.5 per GiB and hour. */
    public static final CostModel DEFAULT =
        new CostModel(new Coefficients(0.001, 0.0), new Coefficients(0.002, 0.5));

    /**
     * The factors of a linear function of an allocation.
     *
     * @param perCpuMhz per MHz of processor
     * @param perMemoryGib per GiB of memory
     */
    public record Coefficients(double perCpuMhz, double perMemoryGib) {

      double of(Allocation allocation) {
        return allocation.cpuMhz() * perCpuMhz
            + allocation.memoryBytes() / BYTES_PER_GIB * perMemoryGib;
      }
    }

    /**
     * Returns capacity and cost of one replica.
     *
     * @param capacityPerReplica replaces the derived capacity when present
     * @throws InvalidCapacityException if capacity or cost is not usable
     */
    public ReplicaProfile profile(Allocation allocation, OptionalDouble capacityPerReplica) {
      return new ReplicaProfile(
          capacityPerReplica.orElseGet(() -> capacityOf.of(allocation)), costOf.of(allocation));
    }
  }
}
