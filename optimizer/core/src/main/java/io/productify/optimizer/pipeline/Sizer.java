package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.learn.headroom.Headroom;
import io.productify.optimizer.learn.headroom.HeadroomTask;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.demand.DemandModel;
import io.productify.optimizer.plan.demand.DemandModel.Demand;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.demand.ReplicaProfile.CostModel;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.learning.Need;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.SpareReplicas;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.Learners;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.DoubleUnaryOperator;

/**
 * The stage {@code size}: turns the forecast into a planning problem: demand, headroom for the
 * promised service level, and the capacity and cost of a replica.
 *
 * @param demandModel converts requests per second to demand units
 * @param costModel computes capacity and cost of a replica from its size
 */
public record Sizer(DemandModel demandModel, CostModel costModel) {

  private static final double ROUNDING = 1e-9;

  /** Requests per second up to which the sums of weeks stay finite. */
  private static final double HIGHEST_RATE = 1e12;

  PlanProblem size(
      PlanningContext context, CollectedMetrics metrics, Fleet fleet, Optional<ExpectedLoad> load) {
    context.begin(Stage.SIZE);
    ApplicationState state = metrics.state();
    return load.map(expected ->
            ofLoad(context, expected.lesson().need().limited(fleet), expected, state.learners()))
        .orElseGet(() -> withoutLoad(context, fleet))
        .withSignals(metrics.cluster().with(state.reactive()));
  }

  private PlanProblem ofLoad(
      PlanningContext context, Fleet fleet, ExpectedLoad load, Learners learners) {
    PlanningParameters parameters = context.parameters();
    CollectedLoad collected = load.collected();
    Demand demand = demand(parameters, collected, load.forecast());
    ReplicaProfile replica = replica(parameters, collected, load.lesson().need());
    Optional<Headroom> headroom =
        headroomTask(context, fleet, load, replica)
            .map(task -> learners.headroom(task, collected.objectives().budgetLeft()))
            .map(needed -> load.lesson().need().room(needed, load.forecast(), fleet))
            .map(needed ->
                replica.guessed()
                    ? needed.withoutEstimate(collected.objectives().budgetLeft())
                    : needed);
    Workload workload =
        headroom
            .map(needed -> demand(parameters, collected, needed.forecast()))
            .map(needed -> covering(needed, demand, replica, collected.levels().queueWorks()))
            .orElseGet(() ->
                new Workload(
                    demand.mean(), demand.coverage(parameters.risk()), demand.deferrable()));
    boolean mayStop = headroom.isEmpty() && fleet.limits().min() == 0;
    PlanTerms terms =
        new PlanTerms(
            prices(context, replica, headroom.isPresent()),
            parameters.startupDelaySteps(),
            parameters.budgetReplicaSteps(replica, context.horizon()),
            context.solverTimeLimit(),
            headroom);
    return new PlanProblem(
        fleet,
        withSpare(
            mayStop
                ? ScaleToZero.applied(
                    workload, load, replica, ScaleToZero.idleness(parameters, load.forecast()))
                : workload,
            replica,
            parameters.spareReplicas()),
        replica,
        terms);
  }

  /** Adds the spare replicas to each demand that the plan covers. */
  private static Workload withSpare(
      Workload workload, ReplicaProfile replica, SpareReplicas spare) {
    if (spare.amount() == 0) {
      return workload;
    }
    DoubleUnaryOperator raised =
        demand ->
            demand
                + replica.capacity()
                    * spare.onTopOf(Math.ceil(demand / replica.capacity() * (1 - ROUNDING)));
    return new Workload(
        workload.demand(),
        Arrays.stream(workload.coverage())
            .map(step -> Arrays.stream(step).map(raised).toArray())
            .toArray(double[][]::new),
        workload.deferrable());
  }

  /**
   * Returns a replica with its capacity: learned, by its latency, by the policy, or by its size.
   */
  private ReplicaProfile replica(
      PlanningParameters parameters, CollectedLoad collected, Need need) {
    double workPerRequest = demandModel.workPerRequest(collected.levels());
    ReplicaProfile sized =
        costModel.profile(collected.allocation(), parameters.capacityPerReplica(workPerRequest));
    double assumed = demandModel.requestsPerSecondPerReplica(sized.capacity(), collected.levels());
    boolean guessed =
        parameters.capacityPerReplica(workPerRequest).isEmpty()
            && !collected.present().contains(Series.RESPONSE_TIME);
    return need.perReplica()
        .or(() -> collected.objectives().capacity().map(measured -> measured.insteadOf(assumed)))
        .map(rate -> new ReplicaProfile(rate * workPerRequest, sized.costPerHour(), rate))
        .orElse(guessed ? sized.serving(assumed).asGuess() : sized.serving(assumed));
  }

  /** Returns the highest count that the limits and the cost budget allow in every step. */
  private static long most(PlanningContext context, Fleet fleet, ReplicaProfile replica) {
    Horizon horizon = context.horizon();
    long replicaSteps =
        context.parameters().budgetReplicaSteps(replica, horizon).orElse(Long.MAX_VALUE);
    return Math.min(fleet.limits().ceiling(), replicaSteps / horizon.steps());
  }

  /**
   * Estimates the requests per second that an overload hides: in proportion to the replicas that
   * are ordered against it, at most twice the answered ones. Returns 0 without an overload.
   */
  private static double offered(ExpectedLoad load, int running) {
    CollectedLoad collected = load.collected();
    double growth = Math.min(2, (double) load.lesson().fewestReplicas() / Math.max(1, running));
    return collected.load().quality().has(DataQuality.Defect.SATURATED)
        ? Math.min(HIGHEST_RATE, growth * collected.load().latest())
        : 0;
  }

  /** Returns the question for the headroom; empty if prices decide. */
  private static Optional<HeadroomTask> headroomTask(
      PlanningContext context, Fleet fleet, ExpectedLoad load, ReplicaProfile replica) {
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
                context.orderSteps(),
                ScaleToZero.idleness(parameters, forecast)),
            perReplica,
            perReplica * (double) most(context, fleet, replica),
            new HeadroomTask.Replicas(context.request().counts().current(), fleet.withPending()),
            parameters.serviceLevel(),
            parameters.serviceLevelWindowDays(),
            offered(load, context.request().counts().current()),
            collected.load().quality(),
            load.lesson().measurement(),
            load.lesson().need().cpu().stream()
                .mapToDouble(cpu -> cpu.ceiling().usedShare())
                .findAny());
    return Optional.of(task);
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
  private static PlanProblem withoutLoad(PlanningContext context, Fleet fleet) {
    PlanningParameters parameters = context.parameters();
    PlanTerms terms =
        new PlanTerms(
            parameters.prices(),
            parameters.startupDelaySteps(),
            OptionalLong.empty(),
            context.solverTimeLimit());
    return new PlanProblem(
        fleet, Workload.idle(context.horizon().steps()), new ReplicaProfile(1, 0), terms);
  }
}
