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
import io.productify.optimizer.headroom.HeadroomBook;
import io.productify.optimizer.headroom.HeadroomTask;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.planning.Evaluation.Horizon;
import io.productify.optimizer.planning.Evaluation.Stage;
import io.productify.optimizer.planning.Forecasting.ExpectedLoad;
import io.productify.optimizer.planning.Observation.Observed;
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
public record Sizing(DemandModel demandModel, CostModel costModel, HeadroomBook headrooms) {

  private static final double ROUNDING = 1e-9;

  /** Requests per second up to which the sums of weeks stay finite. */
  private static final double HIGHEST_RATE = 1e12;

  PlanProblem problem(Evaluation evaluation, Optional<ExpectedLoad> load) {
    evaluation.begin(Stage.SIZE);
    return load.map(expected -> ofLoad(evaluation, expected))
        .orElseGet(() -> withoutLoad(evaluation));
  }

  private PlanProblem ofLoad(Evaluation evaluation, ExpectedLoad load) {
    PlanningParameters parameters = evaluation.parameters();
    Observed observed = load.observed();
    Demand demand = demand(parameters, observed, load.forecast());
    ReplicaProfile replica = replica(parameters, observed);
    Optional<Headroom> headroom = headroom(evaluation, load, replica);
    Workload workload =
        headroom
            .map(needed -> demand(parameters, observed, needed.forecast()))
            .map(needed -> covering(needed, demand, replica, observed.levels().queueWorks()))
            .orElseGet(() -> byPrices(evaluation, load, demand, replica));
    PlanTerms terms =
        new PlanTerms(
            prices(evaluation, replica, headroom.isPresent()),
            parameters.startupDelaySteps(),
            parameters.budgetReplicaSteps(replica, evaluation.horizon()),
            evaluation.solverTimeLimit(),
            headroom);
    return new PlanProblem(evaluation.fleet(), workload, replica, terms);
  }

  private static Workload byPrices(
      Evaluation evaluation, ExpectedLoad load, Demand demand, ReplicaProfile replica) {
    Workload workload =
        new Workload(
            demand.mean(), demand.coverage(evaluation.parameters().risk()), demand.deferrable());
    return evaluation.fleet().limits().min() == 0
        ? ScaleToZero.applied(workload, load, replica)
        : workload;
  }

  /** Returns a replica with its capacity: by its latency, else by the policy, else by its size. */
  private ReplicaProfile replica(PlanningParameters parameters, Observed observed) {
    double workPerRequest = demandModel.workPerRequest(observed.levels());
    ReplicaProfile sized =
        costModel.profile(observed.allocation(), parameters.capacityPerReplica(workPerRequest));
    double assumed = demandModel.requestsPerSecondPerReplica(sized.capacity(), observed.levels());
    return observed
        .objectives()
        .capacity()
        .map(measured -> measured.insteadOf(assumed))
        .map(rate -> new ReplicaProfile(rate * workPerRequest, sized.costPerHour(), rate))
        .orElse(sized.serving(assumed));
  }

  /** Returns the highest count that the limits and the cost budget allow in every step. */
  private static long most(Evaluation evaluation, ReplicaProfile replica) {
    Horizon horizon = evaluation.horizon();
    long replicaSteps =
        evaluation.parameters().budgetReplicaSteps(replica, horizon).orElse(Long.MAX_VALUE);
    return Math.min(evaluation.fleet().limits().ceiling(), replicaSteps / horizon.steps());
  }

  /**
   * Estimates the requests per second that an overload hides: in proportion to the replicas that
   * are ordered against it, at most twice the answered ones. Returns 0 without an overload.
   */
  private static double offered(Observed observed, int running) {
    double growth = Math.min(2, (double) observed.answers().atLeast() / Math.max(1, running));
    return observed.load().quality().has(DataQuality.Defect.SATURATED)
        ? Math.min(HIGHEST_RATE, growth * observed.load().latest())
        : 0;
  }

  /** Returns the headroom for the promised service level; empty if prices decide. */
  private Optional<Headroom> headroom(
      Evaluation evaluation, ExpectedLoad load, ReplicaProfile replica) {
    PlanningParameters parameters = evaluation.parameters();
    double perReplica = replica.requestsPerSecond();
    if (parameters.serviceLevel() == 0 || !(perReplica < Double.POSITIVE_INFINITY)) {
      return Optional.empty();
    }
    Observed observed = load.observed();
    Forecast forecast = load.forecast();
    double[] medians = new double[forecast.horizonSteps()];
    Arrays.setAll(medians, step -> Math.min(HIGHEST_RATE, forecast.median(step)));
    double[] samples = observed.load().samples().clone();
    for (int i = 0; i < samples.length; i++) {
      samples[i] = Math.min(HIGHEST_RATE, samples[i]);
    }
    HeadroomTask task =
        new HeadroomTask(
            new LoadWindow(observed.load().grid(), samples),
            observed.load().past(),
            medians,
            new HeadroomTask.Pace(
                parameters.startupDelaySteps(),
                evaluation.horizon().answerSteps(),
                evaluation.orderSteps()),
            perReplica,
            perReplica * (double) most(evaluation, replica),
            evaluation.request().counts().current(),
            parameters.serviceLevel(),
            parameters.serviceLevelWindowDays(),
            offered(observed, evaluation.request().counts().current()),
            observed.load().quality());
    boolean preview = evaluation.request().options().dryRun();
    return Optional.of(
        headrooms.headroom(
            evaluation.request().target(), task, observed.objectives().budgetLeft(), preview));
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

  private Demand demand(PlanningParameters parameters, Observed observed, Forecast forecast) {
    if (parameters.twoStream()) {
      return demandModel.twoStream(forecast, observed.levels(), observed.load().stepSeconds());
    }
    Demand demand = demandModel.oneStream(forecast, observed.levels());
    return parameters.startupDelaySteps() == 0 ? demand.oneStepLater() : demand;
  }

  private static Prices prices(Evaluation evaluation, ReplicaProfile replica, boolean promised) {
    Horizon horizon = evaluation.horizon();
    Prices asked = evaluation.parameters().prices();
    Prices prices = promised ? asked.forCoverage(replica) : asked.worthServing(replica);
    return evaluation.parameters().twoStream()
        ? prices.worthServingQueue(replica, horizon.steps() - horizon.firstStep())
        : prices;
  }

  /** Returns a problem with counts and limits only, for an engine that does not use the load. */
  private static PlanProblem withoutLoad(Evaluation evaluation) {
    PlanningParameters parameters = evaluation.parameters();
    PlanTerms terms =
        new PlanTerms(
            parameters.prices(),
            parameters.startupDelaySteps(),
            OptionalLong.empty(),
            evaluation.solverTimeLimit());
    return new PlanProblem(
        evaluation.fleet(),
        Workload.idle(evaluation.horizon().steps()),
        new ReplicaProfile(1, 0),
        terms);
  }
}
