package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.plan.reason.LimitAdvice;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;

/**
 * The load that the CPU and the workers of a replica allow. It is an estimate: a pool that nothing
 * exports can be full earlier.
 *
 * @param fixedLoad the requests per second that would use as much CPU as all replicas do without
 *     any
 * @param workers empty without response times
 * @param exported whether the size of their pool is exported, and not assumed
 */
record LikelyCapacity(
    Resource cpu, double fixedLoad, Optional<Resource> workers, boolean exported) {

  /** Returns it; empty if the use or the request of CPU is not known. */
  static Optional<LikelyCapacity> of(ServiceHistory history, double cores) {
    double peak = history.atHighest(history::load, history::load);
    double perLoad =
        history.atHighest(history::load, step -> history.cores(step) / history.load(step));
    double demand = cpuDemand(history, peak, perLoad);
    double used = history.percentile(50, step -> history.cores(step) / history.ready(step));
    return Optional.of(Resource.of("CPU", cores, used, demand).statedAt(LimitAdvice.CPU_SHARE))
        .filter(any -> cores > 0 && demand > 0)
        .map(cpu ->
            new LikelyCapacity(
                cpu,
                (perLoad / demand - 1) * peak,
                workers(history),
                history.exportedWorkers() == history.workers()));
  }

  /**
   * Returns the slope of the line through the quietest and the busiest steps. Unless the load
   * doubles between them and the use rises, all use counts as that of requests.
   */
  private static double cpuDemand(ServiceHistory history, double load, double perLoad) {
    IntToDoubleFunction quiet = step -> -history.load(step);
    double slope =
        (perLoad * load - history.atHighest(quiet, history::cores))
            / (load - history.atHighest(quiet, history::load));
    return history.loadDoubles() && slope > 0 && slope < perLoad ? slope : perLoad;
  }

  private static Optional<Resource> workers(ServiceHistory history) {
    double seconds = history.atHighest(history::load, history::responseSeconds);
    double busy = history.percentile(50, history::openRequests);
    if (!(seconds > 0 && busy >= 0)) {
      return Optional.empty();
    }
    return Optional.of(
        Resource.of("workers", history.workers(), busy, seconds)
            .queueing(seconds, Optional.empty()));
  }

  private static double rateOf(Resource resource) {
    return resource.rateAt(resource.target());
  }

  private Optional<Resource> limitingWorkers() {
    return workers.filter(pool -> rateOf(pool) < rateOf(cpu));
  }

  double rate() {
    return rateOf(limitingWorkers().orElse(cpu));
  }

  LikelyCapacity atCpu(double share) {
    return new LikelyCapacity(cpu.statedAt(share), fixedLoad, workers, exported);
  }

  LikelyCapacity ofCpuAlone() {
    return new LikelyCapacity(cpu, fixedLoad, Optional.empty(), false);
  }

  /** Returns the replicas that keep each resource at its target. */
  int replicas(double load) {
    return (int) Math.ceil(Math.max(load / rate(), (load + fixedLoad) / rateOf(cpu)));
  }

  /** Returns the limit that is reached first, such as {@code 70 % of their CPU request}. */
  String limit() {
    return limitingWorkers()
        .map(pool -> "%d %% of %d requests at once".formatted(percent(pool), (int) pool.limit()))
        .orElse("%d %% of their CPU request".formatted(percent(cpu)));
  }

  /** Returns the line of a policy that states that limit. A pool that is assumed gives a rate. */
  LimitAdvice advice() {
    return limitingWorkers()
        .map(pool -> exported ? LimitAdvice.ofPool(pool) : LimitAdvice.ofRate(rate()))
        .orElseGet(() -> LimitAdvice.ofCpu(rate(), workers.map(Resource::demand).orElse(0.0)));
  }

  /** Returns the requests that a replica must be able to work on at once; 0 if it is not known. */
  int concurrency() {
    return workers
        .map(pool -> (int) Math.ceil(rate() * pool.demand() / pool.target() - 1e-9))
        .orElse(0);
  }

  private static long percent(Resource resource) {
    return Math.round(100 * resource.target());
  }
}
