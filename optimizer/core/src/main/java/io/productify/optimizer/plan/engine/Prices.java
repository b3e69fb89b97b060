package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.demand.ReplicaProfile;

/**
 * The prices of shortfall, waiting work and changes of the count.
 *
 * @param shortfall price of demand that is not served
 * @param changes price of starting and stopping replicas
 * @param carry cost units per demand unit of backlog at the end of a step
 * @param timeDiscount weight of a step relative to the one before, for shortfall only, in (0, 1]
 */
public record Prices(Shortfall shortfall, Changes changes, double carry, double timeDiscount) {

  /**
   * After prices were raised, a replica saves this many times its cost. With default prices and a
   * usual replica the factor is 89. It leaves room for soft shortfall, which costs a tenth of hard
   * shortfall by default, and for a replica that is needed in only one case of ten.
   */
  private static final double WORTH = 100;

  /** Higher factors would make the prices infinite: the replica serves almost nothing. */
  private static final double LARGEST_RISE = 1e100;

  /**
   * Prices of shortfall. The first part of it is soft, for work that can be degraded; the rest is
   * hard and costs more.
   *
   * @param soft cost units per demand unit of soft shortfall
   * @param hard cost units per demand unit of hard shortfall, and for a step that has demand but no
   *     replica
   * @param softFraction share of the covered demand that can be soft shortfall, 0 to 1
   */
  public record Shortfall(double soft, double hard, double softFraction) {

    public Shortfall {
      requireAmount("sla_soft", soft);
      requireAmount("sla_hard", hard);
      requireAmount("soft_fraction", softFraction);
      if (softFraction > 1) {
        throw new IllegalArgumentException("soft_fraction must be 0 to 1, was " + softFraction);
      }
    }
  }

  /**
   * Prices of changes.
   *
   * @param startup cost units for each replica started
   * @param shutdown cost units for each replica stopped
   */
  public record Changes(double startup, double shutdown) {

    public Changes {
      requireAmount("startup_cost", startup);
      requireAmount("shutdown_cost", shutdown);
    }
  }

  public Prices {
    requireAmount("carry_cost", carry);
    if (!(timeDiscount > 0 && timeDiscount <= 1)) {
      throw new IllegalArgumentException("time_discount must be in (0, 1], was " + timeDiscount);
    }
  }

  /**
   * Returns prices at which a replica costs less than the shortfall that it prevents. Otherwise the
   * cheapest plan would run no replica under full load.
   *
   * <p>If necessary, the prices of shortfall and backlog are raised by the same factor, and the
   * time discount is removed. A price of 0 is intended and stays.
   */
  public Prices worthServing(ReplicaProfile replica) {
    double worth = replica.capacity() * shortfall.hard();
    if (worth == 0 || replica.costPerHour() < worth) {
      return this;
    }
    double factor = Math.min(LARGEST_RISE, WORTH * replica.costPerHour() / worth);
    Shortfall raised =
        new Shortfall(
            shortfall.soft() * factor, shortfall.hard() * factor, shortfall.softFraction());
    return new Prices(raised, changes, carry * factor, 1);
  }

  /**
   * Returns prices at which a plan covers its demand wherever limits, ramp and budget allow: a
   * missing replica costs many times more than running, starting and stopping it, and missing load
   * more than load that waits.
   */
  public Prices forCoverage(ReplicaProfile replica) {
    double once = replica.costPerHour() + changes.startup() + changes.shutdown();
    double missing =
        Math.min(LARGEST_RISE, WORTH * Math.max(carry, (once > 0 ? once : 1) / replica.capacity()));
    return new Prices(new Shortfall(missing, missing, 0), changes, carry, 1);
  }

  /**
   * Returns prices at which serving the queue costs less than leaving it until the end of the plan.
   * Otherwise the queue would never be served. If necessary, the price of backlog is raised. A
   * price of 0 is intended and stays.
   *
   * @param steps number of steps in which the work could be served
   */
  public Prices worthServingQueue(ReplicaProfile replica, int steps) {
    double worth = replica.capacity() * carry * steps;
    if (worth == 0 || replica.costPerHour() < worth) {
      return this;
    }
    double raised = carry * Math.min(LARGEST_RISE, WORTH * replica.costPerHour() / worth);
    return new Prices(shortfall, changes, raised, timeDiscount);
  }

  private static void requireAmount(String name, double value) {
    if (!(value >= 0) || Double.isInfinite(value)) {
      throw new IllegalArgumentException(name + " must be finite and at least 0, was " + value);
    }
  }
}
