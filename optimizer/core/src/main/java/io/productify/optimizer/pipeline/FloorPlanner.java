package io.productify.optimizer.pipeline;

import io.productify.control.Floors;
import io.productify.optimizer.forecast.DailyPattern;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.PlanGuard.Guarded;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.limits.CalendarLimits;
import io.productify.optimizer.plan.limits.EffectiveLimits;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/**
 * Adds to a plan the floors of the next day, to which its caller raises the count while it gets no
 * plan. They follow the daily pattern, the calendar and the schedule. Thread-safe.
 */
public final class FloorPlanner {

  private static final int STEP_SECONDS = 1800;

  /** A whole day, although the first step has begun and the floors have aged. */
  private static final int STEPS = 50;

  /** Floors follow a new capacity or history this late, and changed settings at once. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  /** With long steps they serve so many plans. */
  private static final int MIN_AGE_STEPS = 5;

  /** Nothing corrects a floor, so it leaves room for a day that is a quarter busier than usual. */
  public static final double UTILIZATION = 0.8;

  private final Function<String, LocalCalendar> calendars;
  private final Map<ScalingTarget, Cached> cache;

  private record Settings(
      String engine, Map<Parameter, Object> overrides, Limits limits, LocalCalendar calendar) {}

  /**
   * @param ofLoad the part that needs the load; it is kept while the load cannot be read
   */
  private record Cached(Settings settings, Instant madeAt, Optional<Floors> ofLoad, Floors floors) {

    boolean holds(Settings current, PlanningContext context) {
      long maxAge =
          Math.min(
              STEP_SECONDS,
              Math.max(
                  MAX_AGE.toSeconds(), (long) MIN_AGE_STEPS * context.horizon().stepSeconds()));
      return settings.equals(current)
          && Duration.between(madeAt, context.now()).abs().toSeconds() < maxAge;
    }
  }

  /**
   * @param calendars the calendar of an application, by its name
   * @param applications the number of applications whose floors are kept
   */
  public FloorPlanner(Function<String, LocalCalendar> calendars, int applications) {
    this.calendars = calendars;
    this.cache = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(applications));
  }

  /**
   * Returns the plan with its floors. A fallback has none, nor has a policy that is switched off.
   */
  Guarded addFloors(
      PlanningContext context,
      EffectiveLimits limits,
      Optional<ExpectedLoad> load,
      Guarded guarded) {
    PlanProblem problem = guarded.problem();
    if (guarded.plan().plan().isEmpty() || isSwitchedOff(context, problem)) {
      return guarded;
    }
    Settings settings =
        new Settings(
            context.engine().name(),
            context.request().options().overrides(),
            limits.request().counts().limits(),
            calendars.apply(context.target().name()));
    Optional<Cached> known =
        Optional.ofNullable(cache.get(context.target()))
            .filter(cached -> cached.settings().engine().equals(settings.engine()));
    Cached current =
        known
            .filter(cached -> cached.holds(settings, context))
            .orElseGet(() ->
                combined(
                    context,
                    settings,
                    load.map(expected -> ofLoad(context, expected, problem))
                        .or(() -> known.flatMap(Cached::ofLoad))));
    if (!context.request().options().dryRun()) {
      cache.put(context.target(), current);
    }
    Floors floors = current.floors();
    if (load.isEmpty() && current.ofLoad().isPresent()) {
      floors = new Floors(floors.start(), floors.stepSeconds(), floors.counts(), true);
    }
    return new Guarded(problem, guarded.served(), guarded.plan().with(floors));
  }

  private static boolean isSwitchedOff(PlanningContext context, PlanProblem problem) {
    return Hold.SWITCHED_OFF.equals(context.engine())
        || problem
            .clusterSignals()
            .ruleInput()
            .filter(rules -> !rules.policy().enabled())
            .isPresent();
  }

  private static Floors ofLoad(PlanningContext context, ExpectedLoad load, PlanProblem problem) {
    PlanningParameters parameters = context.parameters();
    DailyPattern pattern = new DailyPattern(load.collected().load().past());

    double perReplica = UTILIZATION * problem.replica().requestsPerSecond();
    int most = mostReplicas(parameters, load, problem, context.horizon());
    return floors(
        context,
        from -> {
          double peak = pattern.peak(from.getEpochSecond(), coveredSeconds(context));
          double needed = perReplica > 0 ? Math.ceil(peak / perReplica) : 0;
          return (int) Math.min((double) most, needed + parameters.spareReplicas().onTopOf(needed));
        });
  }

  /** Returns the most replicas that the budget allows and that the load can use. */
  public static int mostReplicas(
      PlanningParameters parameters, ExpectedLoad load, PlanProblem problem, Horizon horizon) {
    long steps = parameters.budgetReplicaSteps(problem.replica(), horizon).orElse(Long.MAX_VALUE);
    return (int) Math.min(load.lesson().need().mostUseful(), steps / horizon.steps());
  }

  private static Cached combined(
      PlanningContext context, Settings settings, Optional<Floors> ofLoad) {
    CalendarLimits.Ahead ahead =
        new CalendarLimits.Ahead(settings.calendar(), context.parameters());
    Floors floors =
        floors(
            context,
            from -> {
              Limits scheduled = ahead.during(from, from.plusSeconds(coveredSeconds(context)));
              int needed = ofLoad.map(known -> known.at(from)).orElse(0);
              return settings.limits().clamp(scheduled.clamp(needed));
            });
    return new Cached(settings, context.now(), ofLoad, floors);
  }

  /** A floor also covers the time in which the replicas of the next one start. */
  private static int coveredSeconds(PlanningContext context) {
    return STEP_SECONDS
        + (context.parameters().startupDelaySteps() + 1) * context.horizon().stepSeconds()
        + context.request().reported().orderIntervalSeconds();
  }

  private static Floors floors(PlanningContext context, ToIntFunction<Instant> countFrom) {
    Instant start =
        Instant.ofEpochSecond(
            Math.floorDiv(context.now().getEpochSecond(), STEP_SECONDS) * STEP_SECONDS);
    return new Floors(
        start,
        STEP_SECONDS,
        IntStream.range(0, STEPS)
            .mapToObj(step -> countFrom.applyAsInt(start.plusSeconds((long) step * STEP_SECONDS)))
            .toList());
  }
}
