package io.productify.optimizer.learn.resource;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToDoubleFunction;

/**
 * The rates that the resources of a replica allow. Each is the lowest of all resources, in requests
 * per second.
 *
 * @param earlierTarget CPU at the target of the autoscaler that ran before, which is known to work
 * @param fullEpochSecond when a resource was last full; 0 if none has been
 * @param work that of a request by the resources, also by those without a limit
 * @param openSeconds the mean time for which a request stays open, with streams; 0 where an
 *     overload would not show in it
 */
public record MeasuredCapacity(
    List<Resource> resources,
    Optional<Resource> earlierTarget,
    long fullEpochSecond,
    Work work,
    double openSeconds) {
  public static final MeasuredCapacity NONE =
      new MeasuredCapacity(List.of(), Optional.empty(), 0, Work.UNKNOWN, 0);

  /** Returns the resource that reaches its ceiling first. */
  public Optional<Resource> limiting() {
    return resources.stream().min(Comparator.comparingDouble(each -> each.rateAt(each.ceiling())));
  }

  /** Returns the rate up to which all have room; 0 if nothing is measured. */
  public double targetRate() {
    return resources.isEmpty() ? 0 : lowest(each -> each.rateAt(each.target()));
  }

  /** Tells whether a resource has been full since a time, which explains waiting and errors. */
  public boolean wasFullSince(long epochSecond) {
    return fullEpochSecond > 0 && fullEpochSecond >= epochSecond;
  }

  /** Tells whether so many requests in progress at one replica fill one of its pools. */
  public boolean fillsAPool(double inProgress) {
    return resources.stream()
        .filter(each -> !each.name().equals(Resource.CPU))
        .anyMatch(each -> inProgress >= Resource.FULL * each.limit());
  }

  /** Returns the rate at which one reaches its ceiling; infinite without a resource. */
  public double highestCapacity() {
    return lowest(each -> each.rateAt(each.ceiling()));
  }

  /** Returns the work of a request, without the resources that have room for more than a rate. */
  public Work workBelow(double rate) {
    return new Work(
        0,
        hasRoomFor(rate, true) ? 0 : work.cpuSeconds(),
        hasRoomFor(rate, false) ? 0 : work.workerSeconds(),
        work.perCore());
  }

  private boolean hasRoomFor(double rate, boolean cpu) {
    return resources.stream()
            .filter(each -> each.name().equals(Resource.CPU) == cpu)
            .mapToDouble(each -> each.rateAt(each.target()))
            .min()
            .orElse(0)
        > rate;
  }

  /**
   * Returns the rate at which a replica has some requests open, and uses at most the usual target
   * of its CPU request, since work may go on after a response. It is 0 unless both are measured.
   */
  public double idleRate(double inProgress) {
    double share = work.cpuSeconds() * work.perCore();
    return share > 0 && openSeconds > 0
        ? Math.min(inProgress / openSeconds, Resource.USUAL_TARGET / share)
        : 0;
  }

  /** Returns the capacity that the user's limits on resources give; infinite without any. */
  public double statedCapacity() {
    return resources.stream().anyMatch(Resource::stated)
        ? lowest(each -> each.rateAt(each.target()))
        : Double.POSITIVE_INFINITY;
  }

  /** Returns the capacity at the target of the earlier autoscaler; 0 without one. */
  public double earlierCapacity() {
    return earlierTarget.map(cpu -> cpu.rateAt(cpu.target())).orElse(0.0);
  }

  /** Tells whether a capacity is that of the earlier target, which has its headroom included. */
  public boolean includesHeadroom(double capacity) {
    return capacity == earlierCapacity();
  }

  /** Returns the resource that sets a capacity; empty if something else does. */
  public Optional<Resource> setting(double capacity) {
    return earlierTarget
        .filter(any -> includesHeadroom(capacity))
        .or(() ->
            resources.stream()
                .filter(each ->
                    each.rateAt(each.ceiling()) == capacity
                        || each.rateAt(each.target()) == capacity)
                .findFirst());
  }

  private double lowest(ToDoubleFunction<Resource> rate) {
    return resources.stream().mapToDouble(rate).reduce(Double.POSITIVE_INFINITY, Math::min);
  }
}
