package io.productify.optimizer.tools.replay;

import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.Traffic;

/**
 * Ledger of one autoscaler: adds up service, changes and cost. Amounts of work are in
 * replica-steps: 1 is the load that one replica serves in a step.
 */
public final class Ledger {

  private static final int REVERSAL_SECONDS = 300;

  private final PlayedTrace played;
  private final Prices prices;
  private final boolean carried;
  private final boolean counted;
  private final double replicaCost;
  private final int[] replicas;
  private final double[] deficit;

  private double replicaSteps;
  private double demand;
  private double served;
  private double bad;
  private double capacity;
  private double lackingSeconds;
  private double largestDeficit;
  private double waiting;
  private double shortfallCost;
  private double changeCost;
  private int changes;
  private int reversals;
  private long started;
  private long stopped;
  private int lastDirection;
  private long lastChangeSecond;

  Ledger(PlayedTrace played, Replay.Setup setup) {
    this.played = played;
    this.prices = setup.prices();
    this.carried = setup.carried();
    this.counted = setup.service().isCounted();
    this.replicaCost = setup.model().replicaCost();
    this.replicas = new int[played.steps()];
    this.deficit = new double[played.steps()];
  }

  /**
   * Records a change of the desired count.
   *
   * @param change replicas started, or below 0 stopped; 0 is no change
   */
  void changed(int change, long now) {
    if (change == 0) {
      return;
    }
    int direction = Integer.signum(change);
    changes++;
    if (direction == -lastDirection && now - lastChangeSecond <= REVERSAL_SECONDS) {
      reversals++;
    }
    lastDirection = direction;
    lastChangeSecond = now;
    started += Math.max(0, change);
    stopped += Math.max(0, -change);
    Prices.Changes price = prices.changes();
    changeCost += change > 0 ? price.startup() * change : price.shutdown() * -change;
  }

  /**
   * Records the service of a part of a step. Load that was not recorded counts neither as served
   * nor as missed.
   *
   * @param ready replicas that serve
   * @param share part of the step, above 0 and at most 1
   */
  void served(int step, int ready, double share) {
    replicaSteps += ready * share;
    replicas[step - played.first()] = ready;
    double recorded = played.demand(step);
    if (Double.isNaN(recorded) && waiting == 0) {
      return;
    }
    double arriving = Double.isNaN(recorded) ? 0 : recorded;
    double work = arriving + waiting / share;
    double missing = Math.max(0, work - ready);
    demand += arriving * share;

    capacity += ready * share;
    served += (work - missing) * share;
    deficit[step - played.first()] += missing * share;
    largestDeficit = Math.max(largestDeficit, missing);
    lackingSeconds += missing > 0 ? played.stepSeconds() * share : 0;
    if (carried) {
      waiting = missing * share;
      shortfallCost += prices.carry() * waiting * share;
    } else {
      shortfallCost += priceOfShortfall(arriving, missing) * share;
    }
  }

  /** Records the requests that clients lost in a part of a step. */
  void lost(Traffic traffic, double share) {
    bad += traffic.lost() > 0 ? traffic.lost() / played.requestsPerSecondPerReplica() * share : 0;
  }

  /** Load without any replica costs the hard price of one more replica. */
  private double priceOfShortfall(double needed, double missing) {
    Prices.Shortfall price = prices.shortfall();
    double softShare = price.soft() <= price.hard() ? price.softFraction() : 0;
    double soft = Math.min(missing, softShare * needed);
    double outage = needed > 0 && missing == needed ? price.hard() : 0;
    return price.soft() * soft + price.hard() * (missing - soft) + outage;
  }

  public double replicaHours() {
    return replicaSteps * played.stepSeconds() / 3600;
  }

  /** Returns the share of the load that was not served, 0 to 1. */
  public double unservedShare() {
    return demand == 0 ? 0 : Math.max(0, 1 - served / demand);
  }

  /**
   * Returns the share of the requests that was good for their clients, 0 to 1: neither refused nor
   * slow. The errors of a failing dependency are left out.
   */
  public double goodShare() {
    return counted && demand > 0 ? 1 - bad / demand : 1 - unservedShare();
  }

  /** Tells whether the replicas are other than ideal, so that served load may be bad. */
  public boolean isCounted() {
    return counted;
  }

  /** Tells whether at least a share of the requests was good, percent. */
  boolean kept(double serviceLevel) {
    return 100 * (isCounted() ? demand - bad : served) >= serviceLevel * demand;
  }

  /** Returns how closely the replicas followed the load. */
  public Elasticity elasticity() {
    return Elasticity.of(played, replicas);
  }

  /** Returns the time in which replicas were missing, seconds. */
  public long lackingSeconds() {
    return Math.round(lackingSeconds);
  }

  /** Returns the replicas missing at the worst moment. */
  public double largestDeficit() {
    return largestDeficit;
  }

  /** Returns the served load divided by the capacity, 0 to 1; {@code NaN} without capacity. */
  public double meanUtilization() {
    return capacity == 0 ? Double.NaN : served / capacity;
  }

  /** Returns the work that waits. */
  public double waiting() {
    return waiting;
  }

  /** Returns the number of changes of the desired count. */
  public int changes() {
    return changes;
  }

  /** Returns the number of changes that undid the one before within five minutes. */
  public int reversals() {
    return reversals;
  }

  public long replicasStarted() {
    return started;
  }

  public long replicasStopped() {
    return stopped;
  }

  /** Returns the whole cost, cost units. */
  public double cost() {
    return costOfReplicas() + shortfallCost + changeCost;
  }

  public double costOfReplicas() {
    return replicaCost * replicaSteps;
  }

  /** Returns the cost of load that was not served or had to wait. */
  public double costOfShortfall() {
    return shortfallCost;
  }

  /** Returns the cost of starts and stops. */
  public double costOfChanges() {
    return changeCost;
  }

  /** Returns the replicas that served at the end of each step. */
  public int[] replicas() {
    return replicas.clone();
  }

  /** Returns the replicas missing in each step on average. */
  public double[] deficit() {
    return deficit.clone();
  }
}
