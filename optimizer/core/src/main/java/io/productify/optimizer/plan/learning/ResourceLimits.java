package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.resource.LearnedDemands;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.plan.request.PlanningParameters;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.Stream;

/**
 * Gives each measured resource its limit and its target. A resource is empty until its demand is
 * known.
 *
 * @param usualSeconds the usual response time
 * @param seesWaiting whether the response times include the wait for a worker
 */
record ResourceLimits(
    PlanningParameters parameters,
    LearnedDemands demands,
    Cpu cpu,
    double usualSeconds,
    boolean seesWaiting) {

  /**
   * The CPU of a replica.
   *
   * @param request cores; 0 if they are not known
   * @param limit the cores at which it is full; infinite if they are not known
   */
  record Cpu(CpuWindow window, double request, double limit) {}

  /**
   * @param imbalance the work of the busiest replica, as a multiple of the mean
   */
  Optional<Resource> of(ResourceUse pool, double used, double imbalance) {
    boolean stated = pool.holdsRequests() && parameters.concurrencyPerReplica().isPresent();
    return demands
        .of(Pools.keyOf(pool))
        .demand()
        .map(demand -> Resource.of(pool.name(), pool.limit(), used, demand))
        .map(each -> queueing(each.atMost(Resource.FULL / imbalance)))
        .map(each -> stated ? each.asStated() : each);
  }

  /** A request alone is no limit. */
  Optional<Resource> ofCpu() {
    return statedCpu(parameters.maxCpuShare(), cpu.window.usable(cpu.request))
        .or(() ->
            cpuOf(cpu.limit)
                .filter(any -> Double.isFinite(cpu.limit))
                .map(each -> queueing(each.atMost(cpu.window.highestShare()))));
  }

  /** The target of an HPA is a share of the requests of all containers. */
  Optional<Resource> earlierTarget() {
    return statedCpu(parameters.targetCpuShare(), cpu.request);
  }

  /**
   * Names the settings that have no effect, and why. The optimizer's own configuration may turn the
   * measuring off, for which no policy is refused.
   */
  Stream<String> unusedSettings(boolean measuresWorkers) {
    Optional<String> off = when(!parameters.learnsCapacity(), "learn_capacity is false");
    Optional<String> withoutCpu =
        off.or(() -> when(!parameters.hasCpuWitness(), "cpu_witness is false"))
            .or(() ->
                when(
                    cpu.window.warmCores().isEmpty() || cpu.request == 0,
                    "no CPU use and request of a warm replica are known"));
    Optional<String> withoutWorkers =
        off.or(() -> when(!measuresWorkers, "no response times or busy workers are measured"));
    return Stream.of(
            unused("max_cpu_utilization", parameters.maxCpuShare().isPresent(), withoutCpu),
            unused(
                "concurrency_per_replica",
                parameters.concurrencyPerReplica().isPresent(),
                withoutWorkers),
            unused("replica_matchers", parameters.replicaMatchers().isPresent(), off))
        .flatMap(Optional::stream);
  }

  private static Optional<String> unused(String key, boolean set, Optional<String> cause) {
    return cause.filter(any -> set).map(why -> key + " is not used, because " + why);
  }

  private static Optional<String> when(boolean condition, String text) {
    return condition ? Optional.of(text) : Optional.empty();
  }

  /** Where no waiting is seen, nothing can correct the formula. */
  private Resource queueing(Resource resource) {
    Resource planned = resource.queueing(usualSeconds, parameters.latency());
    return seesWaiting ? planned : planned.atMost(planned.target());
  }

  private Optional<Resource> statedCpu(OptionalDouble share, double request) {
    double highest = cpu.window.highestShare() * cpu.limit / request;
    return cpuOf(request)
        .filter(any -> share.isPresent() && request > 0)
        .map(each -> each.statedAt(Math.min(highest, share.orElseThrow())));
  }

  private Optional<Resource> cpuOf(double cores) {
    OptionalDouble used = cpu.window.warmCores();
    return demands
        .of(Resource.CPU)
        .demand()
        .filter(any -> used.isPresent())
        .map(demand -> Resource.of(Resource.CPU, cores, used.orElseThrow(), demand));
  }
}
