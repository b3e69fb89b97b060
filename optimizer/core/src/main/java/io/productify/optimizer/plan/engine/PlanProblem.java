package io.productify.optimizer.plan.engine;

import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The planning problem: all input of an engine.
 *
 * <p>The count of step 0 is given. A change that is ordered now takes effect at {@link
 * #firstStep()} at the earliest. Step 0 is the current step, or the last one if changes take effect
 * at once: see {@link #actsAtOnce()}.
 *
 * @param fleet current replicas, and how much their number may change
 * @param workload demand for each step
 * @param replica capacity and cost of one replica
 * @param terms prices, startup delay, budget and time limit
 * @param clusterSignals signals and nodes, for the engines that need them
 */
public record PlanProblem(
    Fleet fleet,
    Workload workload,
    ReplicaProfile replica,
    PlanTerms terms,
    ClusterSignals clusterSignals) {

  private static final double ROUNDING = 1e-9;

  /** Solvers treat larger numbers as infinite. */
  private static final double MOST_REPLICAS = 1e12;

  /**
   * The demand of each step of a plan, in demand units. Every number is finite and at least 0.
   *
   * @param demand expected demand of each step
   * @param coverage equally likely demands of each step, for the cost of shortfall: {@code
   *     [step][k]}
   * @param deferrable queue work that may wait, if the queue is planned separately
   */
  public record Workload(
      double[] demand, double[][] coverage, Optional<DeferrableStream> deferrable) {

    public Workload {
      requireAmounts("demand", demand);
      if (demand.length == 0 || coverage.length != demand.length) {
        throw new IllegalArgumentException(
            "coverage must have one entry for each of at least 1 step of demand, had %d for %d"
                .formatted(coverage.length, demand.length));
      }
      for (double[] step : coverage) {
        if (step.length == 0) {
          throw new IllegalArgumentException(
              "coverage must have at least 1 value a step, had none");
        }
        requireAmounts("coverage", step);
      }
      deferrable.ifPresent(stream -> {
        requireAmounts("arrivals", stream.arrivals());
        requireAmounts("initial backlog", stream.initialBacklog());
      });
    }

    private static void requireAmounts(String name, double... values) {
      for (double value : values) {
        if (!(value >= 0) || Double.isInfinite(value)) {
          throw new IllegalArgumentException(name + " must be finite and at least 0, was " + value);
        }
      }
    }

    /** Returns a workload with one value to cover at each step. */
    public static Workload of(double[] demand, double[] coverage) {
      return new Workload(
          demand,
          Arrays.stream(coverage).mapToObj(c -> new double[] {c}).toArray(double[][]::new),
          Optional.empty());
    }

    /** Returns a workload without any demand. */
    public static Workload idle(int steps) {
      return of(new double[steps], new double[steps]);
    }

    /** Returns a deep copy. */
    Workload copy() {
      return new Workload(
          demand.clone(),
          Arrays.stream(coverage).map(double[]::clone).toArray(double[][]::new),
          deferrable.map(
              stream -> new DeferrableStream(stream.arrivals().clone(), stream.initialBacklog())));
    }

    /** Returns the most work of a step: its highest demand, plus all queue work waiting in it. */
    public double mostWork() {
      double[] arrivals = deferrable.map(DeferrableStream::arrivals).orElse(new double[steps()]);
      double waiting = deferrable.map(DeferrableStream::initialBacklog).orElse(0.0);
      double most = 0;
      for (int t = 0; t < arrivals.length; t++) {
        waiting += arrivals[t];
        most = Math.max(most, waiting + Arrays.stream(coverage[t]).max().orElse(0));
      }
      return most;
    }

    /** Returns the number of steps. */
    public int steps() {
      return demand.length;
    }
  }

  /**
   * Prices, startup delay, budget, time limit and service level of a plan.
   *
   * @param prices prices of shortfall, backlog and changes
   * @param startupDelaySteps steps until a replica ordered now serves, at least 0
   * @param budgetReplicaSteps most replica-steps of the whole plan; empty for no budget
   * @param timeLimit most time a solver may take
   * @param headroom the load that the coverage stands for, and its service level; empty if prices
   *     decide
   */
  public record PlanTerms(
      Prices prices,
      int startupDelaySteps,
      OptionalLong budgetReplicaSteps,
      Duration timeLimit,
      Optional<Headroom> headroom) {

    /** Returns the promised service level; empty if prices decide. */
    public Optional<SloStatus> slo() {
      return headroom.map(Headroom::slo);
    }

    /** Creates terms without a service level. */
    public PlanTerms(
        Prices prices, int startupDelaySteps, OptionalLong budgetReplicaSteps, Duration timeLimit) {
      this(prices, startupDelaySteps, budgetReplicaSteps, timeLimit, Optional.empty());
    }

    public PlanTerms {
      if (startupDelaySteps < 0) {
        throw new IllegalArgumentException(
            "startup_delay must be at least 0 steps, was " + startupDelaySteps);
      }
      if (timeLimit.isNegative() || timeLimit.isZero()) {
        throw new IllegalArgumentException("the time limit must be positive, was " + timeLimit);
      }
    }
  }

  /**
   * Signals and nodes, for the engines that need them.
   *
   * @param ruleInput signals and scaling policy; empty if not read
   * @param nodes the count that follows from the nodes; empty if not read
   */
  public record ClusterSignals(Optional<RuleInput> ruleInput, Optional<NodeTarget> nodes) {

    /** Neither signals nor nodes were read. */
    public static final ClusterSignals NONE =
        new ClusterSignals(Optional.empty(), Optional.empty());
  }

  /** The count that follows from the nodes, and one sentence for an operator that says why. */
  public record NodeTarget(int replicas, String grounds) {}

  /** A problem without signals and nodes. */
  public PlanProblem(Fleet fleet, Workload workload, ReplicaProfile replica, PlanTerms terms) {
    this(fleet, workload, replica, terms, ClusterSignals.NONE);
  }

  /** Returns the number of steps. */
  public int steps() {
    return workload.steps();
  }

  /**
   * Returns the first step at which a new replica can serve: {@code max(1, startup delay)}. Startup
   * delays of 0 and 1 give the same step, but for them step 0 has another meaning: see {@link
   * #actsAtOnce}.
   */
  public int firstStep() {
    return Math.max(1, terms.startupDelaySteps());
  }

  /**
   * Tells whether a replica that is ordered now serves in the step that begins now. Step 0 of the
   * plan is then the step that has just ended. This is not done for a separate queue, because the
   * running replicas would serve its work twice.
   */
  public boolean actsAtOnce() {
    return terms.startupDelaySteps() == 0 && workload.deferrable().isEmpty();
  }

  /** Returns the number of plan steps before the step that begins now: 0 or 1. */
  public int stepsPassed() {
    return actsAtOnce() ? 1 : 0;
  }

  /** Returns the forecast step for a plan step; forecast step 0 begins now. */
  public int forecastStep(int step) {
    return Math.max(0, step - stepsPassed());
  }

  /** Returns the replicas ordered earlier that begin to serve at a step. */
  public int arrivingAt(int step) {
    return step == firstStep() ? fleet.arriving() : 0;
  }

  /** Returns the most replicas that a plan may start for a step; 0 during the startup delay. */
  public int maxUp(int step) {
    return step < firstStep() ? 0 : fleet.ramp().maxUp();
  }

  /** Returns the most replicas that a plan may stop for a step. */
  public int maxDown() {
    return fleet.ramp().maxDown();
  }

  /** Returns the prices of shortfall, changes and backlog. */
  public Prices prices() {
    return terms.prices();
  }

  /**
   * Returns the smallest count whose capacity covers an amount of demand.
   *
   * @return at most {@code Integer.MAX_VALUE}
   */
  public int countFor(double demand) {
    // Rounding can lift a demand just above the capacity of n replicas: n are still enough.
    return (int) Math.ceil(demand / replica.capacity() * (1 - ROUNDING));
  }

  /**
   * Checks that the demand is small enough to plan for.
   *
   * @throws NoPlanException if a step needs more than 1e12 replicas
   */
  public void requirePlannableDemand() {
    double most = workload.mostWork();
    double replicas = most / replica.capacity();
    if (replicas > MOST_REPLICAS) {
      throw new NoPlanException(
          "the demand of %s needs %s replicas, more than can be planned for"
              .formatted(most, replicas));
    }
  }

  /** Returns the weight of a step's shortfall: {@code timeDiscount ^ step}. */
  public double weight(int step) {
    double discount = prices().timeDiscount();
    // Called for every count of every step, mostly without a discount.
    return discount == 1 ? 1 : Math.pow(discount, step);
  }

  /** Returns a deep copy, for an engine that may change the arrays. */
  public PlanProblem copy() {
    return new PlanProblem(fleet, workload.copy(), replica, terms, clusterSignals);
  }

  /** Returns this problem with signals and nodes. */
  public PlanProblem withSignals(ClusterSignals read) {
    return new PlanProblem(fleet, workload, replica, terms, read);
  }

  /** Returns this problem with another budget. */
  public PlanProblem withBudget(long replicaSteps) {
    return withTerms(
        new PlanTerms(
            terms.prices(),
            terms.startupDelaySteps(),
            OptionalLong.of(replicaSteps),
            terms.timeLimit(),
            terms.headroom()));
  }

  /** Returns this problem with another time limit. */
  public PlanProblem withTimeLimit(Duration limit) {
    return withTerms(
        new PlanTerms(
            terms.prices(),
            terms.startupDelaySteps(),
            terms.budgetReplicaSteps(),
            limit,
            terms.headroom()));
  }

  /** Returns this problem with other terms. */
  public PlanProblem withTerms(PlanTerms changed) {
    return new PlanProblem(fleet, workload, replica, changed, clusterSignals);
  }
}
