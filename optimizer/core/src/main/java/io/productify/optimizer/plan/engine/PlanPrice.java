package io.productify.optimizer.plan.engine;

/**
 * The price of a plan, in cost units. It is calculated from the counts alone, so that the plans of
 * all engines can be compared.
 *
 * <pre>
 *   sum_t  replicaCost * x[t]
 *        + w(t) * slaSoft * soft[t] + w(t) * slaHard * (hard[t] + [x[t] = 0 and demand[t] > 0])
 *        + startup * up[t] + shutdown * down[t] + carry * backlog[t]
 * </pre>
 *
 * <p>Shortfall is averaged over the equally likely demands of a step.
 *
 * @param replicas cost of the replicas
 * @param softShortfall cost of the soft shortfall
 * @param hardShortfall cost of the hard shortfall
 * @param noReplica extra cost of steps that have demand but no replica
 * @param startups cost of starting replicas
 * @param shutdowns cost of stopping replicas
 * @param carry cost of the backlog
 * @param unservedDemand soft and hard shortfall together, undiscounted, demand units
 */
public record PlanPrice(
    double replicas,
    double softShortfall,
    double hardShortfall,
    double noReplica,
    double startups,
    double shutdowns,
    double carry,
    double unservedDemand) {

  /** Tells whether every part of the price is finite. */
  public boolean isFinite() {
    return Double.isFinite(total()) && Double.isFinite(unservedDemand);
  }

  /** Returns the total cost of the plan. */
  public double total() {
    return replicas + shortfall() + changes() + carry;
  }

  /** Returns the cost of all shortfall. */
  public double shortfall() {
    return softShortfall + hardShortfall + noReplica;
  }

  /** Returns the cost of all changes. */
  public double changes() {
    return startups + shutdowns;
  }

  /** Returns the price of a plan that serves its queue, if any, at least cost. */
  public static PlanPrice of(PlanProblem problem, int[] counts) {
    return of(problem, counts, QueueService.cheapest(problem, counts));
  }

  /**
   * Returns the price of a plan.
   *
   * @param counts replicas for each step
   * @param queueServed queue work served in each step; all zero without a separate queue
   */
  public static PlanPrice of(PlanProblem problem, int[] counts, double[] queueServed) {
    Prices prices = problem.prices();
    double replicas = 0;
    double soft = 0;
    double hard = 0;
    double noReplica = 0;
    double unserved = 0;
    long started = 0;
    long stopped = 0;
    for (int t = 0; t < counts.length; t++) {
      double served = problem.replica().capacity() * counts[t] - queueServed[t];
      StepShortfall step = StepShortfall.of(problem, t, served);
      int change = t == 0 ? 0 : counts[t] - counts[t - 1] - problem.arrivingAt(t);
      replicas += problem.replica().costPerHour() * counts[t];
      soft += problem.weight(t) * prices.shortfall().soft() * step.soft();
      hard += problem.weight(t) * prices.shortfall().hard() * step.hard();
      noReplica += noReplicaCost(problem, t, counts[t]);
      unserved += step.soft() + step.hard();
      started += Math.max(0, change);
      stopped += Math.max(0, -change);
    }
    double startups = prices.changes().startup() * started;
    double shutdowns = prices.changes().shutdown() * stopped;
    double carry = carryOf(problem, queueServed);
    return new PlanPrice(replicas, soft, hard, noReplica, startups, shutdowns, carry, unserved);
  }

  /** Returns the extra cost of a step that has demand but no replica. */
  public static double noReplicaCost(PlanProblem problem, int step, int count) {
    boolean missing = count == 0 && problem.workload().demand()[step] > 0;
    return missing ? problem.weight(step) * problem.prices().shortfall().hard() : 0;
  }

  private static double carryOf(PlanProblem problem, double[] queueServed) {
    return problem
        .workload()
        .deferrable()
        .map(stream -> {
          double backlog = stream.initialBacklog();
          double carried = 0;
          for (int t = 0; t < queueServed.length; t++) {
            backlog += stream.arrivals()[t] - queueServed[t];
            carried += Math.max(0, backlog);
          }
          return carried * problem.prices().carry();
        })
        .orElse(0.0);
  }
}
