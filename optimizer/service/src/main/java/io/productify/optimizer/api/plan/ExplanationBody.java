package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.adapters.json.DecisionBody;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.ExpectedLoad;
import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.engine.QueueService;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.time.Instant;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Every number behind an answer. Arrays have one entry for each step; step 0 is now. The fields of
 * the load are missing if the engine does not read it.
 *
 * @param observedTail newest measured rates, requests per second, oldest first
 * @param observedUntil time of the last one, RFC 3339; the forecast begins one step later
 * @param gapRatio share of the window that was missing and filled in, 0 to 1
 * @param forecastModel ensemble, or persistence if no model can forecast
 * @param forecastModelReason models with the largest weights, or why there is none
 * @param forecastMean expected rate, requests per second
 * @param forecastUpper upper quantile of the rate, requests per second
 * @param surge whether the load is above the forecast, so that the plan uses the measured load
 * @param demand expected work, demand units
 * @param coverage work that the plan covers with a probability of 90 %, demand units
 * @param queue queue work, if it is planned separately
 * @param replica capacity and cost of one replica
 * @param plan the plan before and after the safety rules
 * @param stageMillis duration of each stage, milliseconds
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record ExplanationBody(
    AskedEngine engine,
    double @Nullable [] observedTail,
    @Nullable String observedUntil,
    @Nullable Double gapRatio,
    @Nullable String forecastModel,
    @Nullable String forecastModelReason,
    double @Nullable [] forecastMean,
    double @Nullable [] forecastUpper,
    @Nullable Boolean surge,
    double @Nullable [] demand,
    double @Nullable [] coverage,
    @Nullable QueueBody queue,
    @Nullable ReplicaBody replica,
    PlanBody plan,
    Map<String, ParameterBody> parameters,
    Map<String, Double> stageMillis) {

  /**
   * The engine that was asked.
   *
   * @param route reason of its choice: request, canary or configuration
   */
  public record AskedEngine(
      String name, @Schema(enumeration = {"request", "canary", "configuration"}) String route) {

    static AskedEngine of(EngineRoute route) {
      return new AskedEngine(route.engine(), route.origin().label());
    }
  }

  /**
   * Queue work, demand units.
   *
   * @param initialBacklog work that waits now
   * @param arrivals work that arrives in each step
   * @param served work that the plan serves in each step
   * @param backlog work that waits at the end of each step
   */
  public record QueueBody(
      double initialBacklog, double[] arrivals, double[] served, double[] backlog) {}

  /**
   * One replica.
   *
   * @param capacity demand units served in a step
   * @param costPerHour cost units
   * @param requestsPerSecond requests per second that it serves at the usual response time
   */
  public record ReplicaBody(double capacity, double costPerHour, double requestsPerSecond) {}

  /**
   * The plan behind the answer.
   *
   * @param raw counts of the engine for the whole horizon, before the safety rules
   * @param planned counts after the safety rules, also in observe mode
   * @param limits limits that bind the plan
   * @param corrections changes by the safety rules
   * @param solverStatus optimal, feasible or none
   * @param relativeGap largest possible saving of a better plan as a share of the cost; 0 if the
   *     plan is optimal, null if unknown
   */
  public record PlanBody(
      int[] raw,
      @Schema(description = "Counts after the safety rules, one for each step.") int[] planned,
      List<String> limits,
      List<String> corrections,
      String solverStatus,
      @JsonInclude(JsonInclude.Include.ALWAYS) @Nullable Double relativeGap) {}

  /**
   * A planning parameter.
   *
   * @param value its value; null if it is unset
   * @param origin default, configuration, request or learned
   */
  public record ParameterBody(
      @Schema(nullable = true, description = "The value. Null if it is unset.")
          @Nullable Object value,
      String origin) {}

  static ExplanationBody of(Decision decision, int tailPoints) {
    int passed = decision.problem().map(PlanProblem::stepsPassed).orElse(0);
    return new ExplanationBody(
        AskedEngine.of(decision.route()),
        load(decision, load -> tail(load.collected().load().requestsPerSecond(), tailPoints)),
        load(decision, load -> observedUntil(load.collected().load())),
        load(decision, load -> load.collected().load().gapRatio()),
        load(decision, load -> load.forecast().model().name()),
        load(decision, load -> load.forecast().model().reason()),
        load(decision, load -> load.forecast().mean()),
        load(decision, load -> load.forecast().upper()),
        load(decision, ExpectedLoad::surging),
        sized(decision, problem -> withoutFirst(passed, problem.workload().demand())),
        sized(decision, problem -> withoutFirst(passed, coveredInMostCases(problem.workload()))),
        sized(decision, problem -> queue(problem, decision.plan())),
        sized(decision, problem -> replica(problem.replica())),
        plan(decision, passed),
        parameters(decision.parameters().inForce()),
        DecisionBody.stages(decision.stageMillis()));
  }

  private static <T> @Nullable T load(Decision decision, Function<ExpectedLoad, T> part) {
    return decision.load().map(part).orElse(null);
  }

  private static <T> @Nullable T sized(Decision decision, Function<PlanProblem, @Nullable T> part) {
    return decision.loadProblem().map(part).orElse(null);
  }

  private static double[] tail(double[] rates, int points) {
    return Arrays.copyOfRange(rates, Math.max(0, rates.length - points), rates.length);
  }

  private static double[] withoutFirst(int steps, double[] values) {
    return tail(values, values.length - steps);
  }

  private static String observedUntil(MeasuredLoad load) {
    return Instant.ofEpochSecond(load.grid().endEpochSecond()).toString();
  }

  /** Returns for each step the value that 90 % of the scenarios do not exceed. */
  private static double[] coveredInMostCases(Workload workload) {
    return Arrays.stream(workload.coverage())
        .mapToDouble(Proportional::coveredInMostCases)
        .toArray();
  }

  private static @Nullable QueueBody queue(PlanProblem problem, SafePlan safe) {
    if (problem.workload().deferrable().isEmpty() || safe.plan().isEmpty()) {
      return null;
    }
    DeferrableStream stream = problem.workload().deferrable().get();
    double[] served = QueueService.cheapest(problem, safe.wholePlan());
    double[] backlog = new double[served.length];
    double waiting = stream.initialBacklog();
    for (int t = 0; t < served.length; t++) {
      waiting = Math.max(0, waiting + stream.arrivals()[t] - served[t]);
      backlog[t] = waiting;
    }
    return new QueueBody(stream.initialBacklog(), stream.arrivals(), served, backlog);
  }

  private static ReplicaBody replica(ReplicaProfile replica) {
    return new ReplicaBody(replica.capacity(), replica.costPerHour(), replica.requestsPerSecond());
  }

  private static PlanBody plan(Decision decision, int passed) {
    SafePlan safe = decision.plan();
    int[] whole = safe.wholePlan();
    List<String> limits = decision.bindingLimits().orElse(List.of());
    Plan.Solution solution = safe.plan().map(Plan::solution).orElse(Plan.Solution.NONE);
    return new PlanBody(
        Arrays.copyOfRange(whole, Math.min(passed, whole.length), whole.length),
        safe.desired(),
        limits.isEmpty() ? List.of("none") : limits,
        safe.corrections().stream().map(Correction::reason).toList(),
        solution.status(),
        known(solution.relativeGap()));
  }

  private static @Nullable Double known(double value) {
    return Double.isNaN(value) ? null : value;
  }

  private static Map<String, ParameterBody> parameters(
      Map<Parameter, PlanningParameters.InForce> inForce) {
    Map<String, ParameterBody> bodies = new LinkedHashMap<>();
    for (Parameter parameter : Parameter.values()) {
      bodies.put(parameter.key(), parameter(Optional.ofNullable(inForce.get(parameter))));
    }
    return bodies;
  }

  private static ParameterBody parameter(Optional<PlanningParameters.InForce> inForce) {
    return new ParameterBody(
        inForce.map(PlanningParameters.InForce::value).orElse(null),
        inForce
            .map(PlanningParameters.InForce::origin)
            .orElse(PlanningParameters.Origin.DEFAULT)
            .name()
            .toLowerCase(Locale.ROOT));
  }
}
