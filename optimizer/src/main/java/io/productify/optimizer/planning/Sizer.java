package io.productify.optimizer.planning;

import io.productify.optimizer.demand.DemandModel;
import io.productify.optimizer.demand.DemandModel.Demand;
import io.productify.optimizer.demand.ReplicaProfile;
import io.productify.optimizer.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.engine.PlanProblem;
import io.productify.optimizer.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.engine.PlanProblem.Workload;
import io.productify.optimizer.engine.Prices;
import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.headroom.Headroom;
import io.productify.optimizer.headroom.HeadroomEstimator;
import io.productify.optimizer.headroom.HeadroomTask;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.planning.MetricsCollector.CollectedLoad;
import io.productify.optimizer.planning.PlanningContext.Horizon;
import io.productify.optimizer.planning.PlanningContext.Stage;
import io.productify.optimizer.planning.TrackingForecaster.ExpectedLoad;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * The stage that turns the forecast into a planning problem: demand, headroom for the promised
 * service level, and the capacity and cost of a replica.
 *
 * @param demandModel converts requests per second to demand units
 * @param costModel computes capacity and cost of a replica from its size
 * @param headrooms the learned headroom of each application
 */
public record Sizer(DemandModel demandModel, CostModel costModel, HeadroomEstimator headrooms) {

  private static final double ROUNDING = 1e-9;

  /** Requests per second up to which the sums of weeks stay finite. */
  private static final double HIGHEST_RATE = 1e12;

  PlanProblem problem(PlanningContext context, Optional<ExpectedLoad> load) {
    context.begin(Stage.SIZE);
    return load.map(expected -> ofLoad(context, expected)).orElseGet(() -> withoutLoad(context));
  }

  private PlanProblem ofLoad(PlanningContext context, ExpectedLoad load) {
    PlanningParameters parameters = context.parameters();
    CollectedLoad collected = load.collected();
    Demand demand = demand(parameters, collected, load.forecast());
    ReplicaProfile replica = replica(parameters, collected);
    Optional<Headroom> headroom = headroom(context, load, replica);
    Workload workload =
        headroom
            .map(needed -> demand(parameters, collected, needed.forecast()))
            .map(needed -> covering(needed, demand, replica, collected.levels().queueWorks()))
            .orElseGet(() -> byPrices(context, load, demand, replica));
    PlanTerms terms =
        new PlanTerms(
            prices(context, replica, headroom.isPresent()),
            parameters.startupDelaySteps(),
            parameters.budgetReplicaSteps(replica, context.horizon()),
            context.solverTimeLimit(),
            headroom);
    return new PlanProblem(context.fleet(), workload, replica, terms);
  }

  private static Workload byPrices(
      PlanningContext context, ExpectedLoad load, Demand demand, ReplicaProfile replica) {
    Workload workload =
        new Workload(
            demand.mean(), demand.coverage(context.parameters().risk()), demand.deferrable());
    return context.fleet().limits().min() == 0
        ? ScaleToZero.applied(workload, load, replica)
        : workload;
  }

  /** Returns a replica with its capacity: by its latency, else by the policy, else by its size. */
  private ReplicaProfile replica(PlanningParameters parameters, CollectedLoad collected) {
    double workPerRequest = demandModel.workPerRequest(collected.levels());
    ReplicaProfile sized =
        costModel.profile(collected.allocation(), parameters.capacityPerReplica(workPerRequest));
    double assumed = demandModel.requestsPerSecondPerReplica(sized.capacity(), collected.levels());
    return collected
        .objectives()
        .capacity()
        .map(measured -> measured.insteadOf(assumed))
        .map(rate -> new ReplicaProfile(rate * workPerRequest, sized.costPerHour(), rate))
        .orElse(sized.serving(assumed));
  }

  /** Returns the highest count that the limits and the cost budget allow in every step. */
  private static long most(PlanningContext context, ReplicaProfile replica) {
    Horizon horizon = context.horizon();
    long replicaSteps =
        context.parameters().budgetReplicaSteps(replica, horizon).orElse(Long.MAX_VALUE);
    return Math.min(context.fleet().limits().ceiling(), replicaSteps / horizon.steps());
  }

  /**
   * Estimates the requests per second that an overload hides: in proportion to the replicas that
   * are ordered against it, at most twice the answered ones. Returns 0 without an overload.
   */
  private static double offered(CollectedLoad collected, int running) {
    double growth = Math.min(2, (double) collected.answers().atLeast() / Math.max(1, running));
    return collected.load().quality().has(DataQuality.Defect.SATURATED)
        ? Math.min(HIGHEST_RATE, growth * collected.load().latest())
        : 0;
  }

  /** Returns the headroom for the promised service level; empty if prices decide. */
  private Optional<Headroom> headroom(
      PlanningContext context, ExpectedLoad load, ReplicaProfile replica) {
    PlanningParameters parameters = context.parameters();
    double perReplica = replica.requestsPerSecond();
    if (parameters.serviceLevel() == 0 || !(perReplica < Double.POSITIVE_INFINITY)) {
      return Optional.empty();
    }
    CollectedLoad collected = load.collected();
    Forecast forecast = load.forecast();
    double[] medians = new double[forecast.horizonSteps()];
    Arrays.setAll(medians, step -> Math.min(HIGHEST_RATE, forecast.median(step)));
    double[] samples = collected.load().samples().clone();
    for (int i = 0; i < samples.length; i++) {
      samples[i] = Math.min(HIGHEST_RATE, samples[i]);
    }
    HeadroomTask task =
        new HeadroomTask(
            new LoadWindow(collected.load().grid(), samples),
            collected.load().past(),
            medians,
            new HeadroomTask.Pace(
                parameters.startupDelaySteps(),
                context.horizon().answerSteps(),
                context.orderSteps()),
            perReplica,
            perReplica * (double) most(context, replica),
            context.request().counts().current(),
            parameters.serviceLevel(),
            parameters.serviceLevelWindowDays(),
            offered(collected, context.request().counts().current()),
            collected.load().quality());
    boolean preview = context.request().options().dryRun();
    return Optional.of(
        headrooms.headroom(
            context.request().target(), task, collected.objectives().budgetLeft(), preview));
  }

  /**
   * Returns a workload whose coverage is in whole replicas: a part of a replica that is missing
   * then costs as much as a whole one.
   *
   * @param needed demand that replicas must be able to serve
   * @param expected demand that is forecast; no more than needed counts, so that an idle
   *     application may have no replica
   * @param queueWorks whether queue items are processed, which takes a replica even if none waits
   */
  private static Workload covering(
      Demand needed, Demand expected, ReplicaProfile replica, boolean queueWorks) {
    double[] demand = expected.mean().clone();
    double[][] coverage = new double[demand.length][];
    for (int step = 0; step < demand.length; step++) {
      double most = needed.mean()[step];
      double count = Math.ceil(most / replica.capacity() * (1 - ROUNDING));
      double whole = Math.max(queueWorks ? 1 : 0, count) * replica.capacity();
      boolean exact = expected.deferrable().isPresent() || !Double.isFinite(whole);
      coverage[step] = new double[] {exact ? most : whole};
      demand[step] = Math.min(demand[step], most);
    }
    return new Workload(demand, coverage, expected.deferrable());
  }

  private Demand demand(PlanningParameters parameters, CollectedLoad collected, Forecast forecast) {
    if (parameters.twoStream()) {
      return demandModel.twoStream(forecast, collected.levels(), collected.load().stepSeconds());
    }
    Demand demand = demandModel.oneStream(forecast, collected.levels());
    return parameters.startupDelaySteps() == 0 ? demand.oneStepLater() : demand;
  }

  private static Prices prices(PlanningContext context, ReplicaProfile replica, boolean promised) {
    Horizon horizon = context.horizon();
    Prices asked = context.parameters().prices();
    Prices prices = promised ? asked.forCoverage(replica) : asked.worthServing(replica);
    return context.parameters().twoStream()
        ? prices.worthServingQueue(replica, horizon.steps() - horizon.firstStep())
        : prices;
  }

  /** Returns a problem with counts and limits only, for an engine that does not use the load. */
  private static PlanProblem withoutLoad(PlanningContext context) {
    PlanningParameters parameters = context.parameters();
    PlanTerms terms =
        new PlanTerms(
            parameters.prices(),
            parameters.startupDelaySteps(),
            OptionalLong.empty(),
            context.solverTimeLimit());
    return new PlanProblem(
        context.fleet(), Workload.idle(context.horizon().steps()), new ReplicaProfile(1, 0), terms);
  }
}
