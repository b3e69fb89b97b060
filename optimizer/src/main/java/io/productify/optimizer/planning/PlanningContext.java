package io.productify.optimizer.planning;

import io.productify.optimizer.engine.Engine;
import io.productify.optimizer.engine.EngineRegistry;
import io.productify.optimizer.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.engine.Fleet;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.PlanProblem;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.planning.Decision.DecisionStamp;
import io.productify.optimizer.planning.PlanningContext.Stage.StageTimer;
import io.productify.optimizer.planning.TrackingForecaster.ExpectedLoad;
import io.productify.optimizer.safety.SafePlan.ServedSteps;
import io.productify.optimizer.safety.SafetyShell.Proposal;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;

/**
 * A request with everything that the stages need: engine, parameters, horizon and time.
 *
 * @param request the request
 * @param stamp time and id of the decision
 * @param engine the engine that plans
 * @param route the name of the engine, and the rule that chose it
 * @param parameters the planning parameters of this request
 * @param horizon length of the plan
 * @param timer measures the stages
 * @param quality of the inputs beside the load
 * @param calendarLimits lowest and highest count that calendar, schedule and a reset count ask for;
 *     0 for none
 */
public record PlanningContext(
    PlanRequest request,
    DecisionStamp stamp,
    Engine engine,
    EngineRoute route,
    PlanningParameters parameters,
    Horizon horizon,
    StageTimer timer,
    DataQuality quality,
    Limits calendarLimits) {

  /** Time to answer after the solver, which exceeds its limit by up to 80 ms. */
  private static final long ROOM_TO_ANSWER_MILLIS = 150;

  PlanningContext knowingOthers(boolean known) {
    return new PlanningContext(
        request,
        stamp,
        engine,
        route,
        parameters,
        horizon,
        timer,
        known ? quality : quality.and(unread("the decisions of the other instances")),
        calendarLimits);
  }

  PlanningContext withCalendarLimits(Limits limits) {
    return new PlanningContext(
        request, stamp, engine, route, parameters, horizon, timer, quality, limits);
  }

  /** Returns the evaluation with the engine that stands in if the load was not read. */
  PlanningContext withoutLoad(boolean keepsReplicas) {
    return new PlanningContext(
        request,
        stamp,
        engine.standIn().orElse(engine),
        route,
        parameters,
        horizon,
        timer,
        keepsReplicas ? unread("the load").and(quality) : quality,
        calendarLimits);
  }

  /** Returns the evaluation with other limits of the policy. */
  PlanningContext within(Limits limits) {
    PlanRequest.Counts counts =
        new PlanRequest.Counts(request.counts().current(), request.counts().pending(), limits);
    PlanRequest limited =
        new PlanRequest(
            request.target(), request.check(), counts, request.options(), request.reported());
    return new PlanningContext(
        limited, stamp, engine, route, parameters, horizon, timer, quality, calendarLimits);
  }

  /** Starts a stage. Ends the request if its time is up, because it has been answered already. */
  void begin(Stage stage) {
    if (timer.remainingMillis() <= 0) {
      throw new LateException(timer.current());
    }
    timer.enter(stage);
  }

  Proposal solve(PlanProblem problem) {
    begin(Stage.SOLVE);
    return Proposal.of(engine, problem);
  }

  /** Returns the steps to answer, and whether replicas may be removed in them. */
  ServedSteps served(Optional<ExpectedLoad> load, PlanProblem problem) {
    boolean demandPresent = problem.workload().demand()[0] > 0 || request.check().demandPresent();
    Optional<String> doubt =
        load.flatMap(expected -> expected.collected().load().quality().doubt());
    int atLeast = load.map(expected -> expected.collected().answers().atLeast()).orElse(0);
    return new ServedSteps(
        horizon.firstStep(),
        horizon.answerSteps(),
        demandPresent,
        doubt.or(quality::doubt),
        atLeast,
        orderSteps());
  }

  /** Returns the steps from an order until the next one can take effect. */
  int orderSteps() {
    return Horizon.ceilDivide(request.reported().orderIntervalSeconds(), horizon.stepSeconds());
  }

  private static DataQuality unread(String input) {
    return DataQuality.of(DataQuality.Defect.MISSING_INPUT, input + " could not be read");
  }

  /** Returns the problem with the time limit that is left, for the rescue engine. */
  PlanProblem inTimeLeft(PlanProblem problem) {
    return problem.withTimeLimit(solverTimeLimit());
  }

  Duration solverTimeLimit() {
    long left = timer.remainingMillis() - ROOM_TO_ANSWER_MILLIS;
    Duration bound = Duration.ofMillis(Math.max(1, left));
    Duration limit = parameters.solverTimeLimit();
    return limit.compareTo(bound) < 0 ? limit : bound;
  }

  /** Returns the current replicas and their limits, narrowed by calendar and schedule. */
  Fleet fleet() {
    PlanRequest.Counts counts = request.counts();
    Limits policy = counts.limits();
    int max = calendarLimits.max() == 0 ? policy.max() : policy.clamp(calendarLimits.max());
    Limits limits = new Limits(policy.clamp(calendarLimits.min()), max);
    return new Fleet(counts.current(), counts.pending(), limits, parameters.ramp());
  }

  /**
   * The length of a plan, and the part of it that is answered.
   *
   * <pre>
   *   first  = max(1, startupDelay)
   *   answer = ceil(cacheSeconds / stepSeconds)
   *   steps  = first + max(answer, ceil(lookaheadSeconds / stepSeconds))
   * </pre>
   *
   * @param steps steps of the plan
   * @param firstStep first answered step: the first one in which a replica requested now can serve
   * @param answerSteps answered steps, at least 1
   * @param stepSeconds length of a step, seconds
   */
  public record Horizon(int steps, int firstStep, int answerSteps, int stepSeconds) {

    /** Returns the horizon of a request. */
    public static Horizon of(int cacheSeconds, int stepSeconds, PlanningParameters parameters) {
      int first = Math.max(1, parameters.startupDelaySteps());
      int answer = ceilDivide(cacheSeconds, stepSeconds);
      int lookahead = ceilDivide(parameters.lookaheadSeconds(), stepSeconds);
      return new Horizon(first + Math.max(answer, lookahead), first, answer, stepSeconds);
    }

    private static int ceilDivide(int dividend, int divisor) {
      return (dividend + divisor - 1) / divisor;
    }

    /** Returns the length of the whole plan, hours. */
    public double hours() {
      return steps * (double) stepSeconds / 3600;
    }
  }

  /**
   * The settings that all requests share.
   *
   * @param engines all engines
   * @param configured planning parameters from the configuration
   * @param stepSeconds length of a step, seconds
   */
  public record PlanningSettings(
      EngineRegistry engines, Map<Parameter, Object> configured, int stepSeconds) {

    /**
     * Chooses the engine and the parameters of a request.
     *
     * @throws io.productify.optimizer.engine.UnknownEngineException if there is no such engine
     */
    PlanningContext context(PlanRequest request, DecisionStamp stamp, StageTimer timer) {
      EngineRoute route = engines.route(request.options().engine(), request.target());
      PlanningParameters parameters =
          new PlanningParameters(configured, request.options().overrides())
              .forCount(request.counts().limits().clamp(request.counts().current()));
      Horizon horizon = Horizon.of(request.options().cacheSeconds(), stepSeconds, parameters);
      return new PlanningContext(
          request,
          stamp,
          engines.named(route.engine()),
          route,
          parameters,
          horizon,
          timer,
          DataQuality.COMPLETE,
          Limits.NONE);
    }
  }

  /** Thrown when a stage would begin after the request's time limit. */
  static final class LateException extends RuntimeException {

    LateException(Stage stage) {
      super("no time is left for the " + stage.label() + " stage");
    }
  }

  /** The stages of a planning request, as named in metrics, explanation and log. */
  public enum Stage {
    /** Waiting for a planning thread. */
    QUEUE,
    /** Reading the load. */
    METRICS,
    /** Forecasting the request rate. */
    FORECAST,
    /** Computing the demand, and the capacity of a replica. */
    SIZE,
    /** Planning replicas. */
    SOLVE,
    /** Applying the safety rules. */
    GUARD,
    /** Recording the decision. */
    RECORD;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Measures the stages of one request, and the time left until its time limit. */
    public static final class StageTimer {

      private static final double NANOS_PER_MILLI = 1e6;

      private final LongSupplier nanoTime;
      private final long deadlineNanos;
      private final EnumMap<Stage, Double> millis = new EnumMap<>(Stage.class);
      private Stage current = Stage.QUEUE;
      private long since;

      /**
       * @param nanoTime a monotonic clock, nanoseconds
       * @param sinceNanos arrival of the request on that clock
       * @param limitMillis time limit of the request, milliseconds
       */
      public StageTimer(LongSupplier nanoTime, long sinceNanos, long limitMillis) {
        this.nanoTime = nanoTime;
        this.since = sinceNanos;
        this.deadlineNanos = since + Math.round(limitMillis * NANOS_PER_MILLI);
      }

      /** Returns the milliseconds until the time limit; negative after it. */
      public long remainingMillis() {
        return Math.round((deadlineNanos - nanoTime.getAsLong()) / NANOS_PER_MILLI);
      }

      /** Starts a stage and ends the previous one. */
      synchronized void enter(Stage stage) {
        long now = nanoTime.getAsLong();
        millis.merge(current, (now - since) / NANOS_PER_MILLI, Double::sum);
        current = stage;
        since = now;
      }

      /** Returns the current stage. */
      public synchronized Stage current() {
        return current;
      }

      /** Returns the milliseconds spent in each stage so far, including the current one. */
      public synchronized Map<Stage, Double> millis() {
        EnumMap<Stage, Double> all = new EnumMap<>(millis);
        all.merge(current, (nanoTime.getAsLong() - since) / NANOS_PER_MILLI, Double::sum);
        return all;
      }
    }
  }
}
