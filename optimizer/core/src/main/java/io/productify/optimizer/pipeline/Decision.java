package io.productify.optimizer.pipeline;

import io.productify.control.Floors;
import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.learn.cpu.CpuFigures;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.learn.queue.QueueState;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.binding.BindingLimits;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import io.productify.optimizer.plan.learning.Incident;
import io.productify.optimizer.plan.limits.EffectiveLimits;
import io.productify.optimizer.plan.reason.OrderRemarks;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.Horizon;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.FallbackPolicy;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntFunction;

/**
 * The answer to a planning request, with the results of all stages. Because of its size it lives
 * only as long as the request; {@link DecisionSummary} is kept.
 *
 * @param request the request
 * @param stamp time and id
 * @param route the engine, and the rule that chose it
 * @param mode whether the answer is the plan or the current count
 * @param parameters the planning parameters
 * @param stepSeconds length of a step, seconds
 * @param served the answered steps
 * @param load the forecast load; empty if the engine does not use it
 * @param problem the engine's problem; empty for a late request
 * @param plan the plan before and after the safety rules
 * @param reason one sentence for an operator
 * @param stageMillis milliseconds spent in each stage
 */
public record Decision(
    PlanRequest request,
    DecisionStamp stamp,
    EngineRoute route,
    Mode mode,
    PlanningParameters parameters,
    int stepSeconds,
    ServedSteps served,
    Optional<ExpectedLoad> load,
    Optional<PlanProblem> problem,
    SafePlan plan,
    String reason,
    Map<Stage, Double> stageMillis) {

  static Decision of(
      PlanningContext context,
      EffectiveLimits limits,
      Optional<ExpectedLoad> load,
      PlanGuard.Guarded guarded) {
    PlanProblem problem = guarded.problem();
    ServedSteps served = guarded.served();
    boolean promised = problem.terms().slo().isPresent();
    PlanningParameters asked = context.parameters();
    boolean pricesRaised = !promised && !problem.terms().prices().equals(asked.prices());
    SafePlan noted =
        limits
            .note(
                guarded.plan().desired()[0], asked.schedule().isPresent() ? "schedule" : "calendar")
            .map(text -> guarded.plan().with(Plan.Note.grounds(text)))
            .orElse(guarded.plan());
    SafePlan priced = pricesRaised ? noted.with(Plan.Note.pricesRaised()) : noted;
    SafePlan plan =
        load.flatMap(expected -> expected.lesson().remarks().note())
            .map(priced::with)
            .orElse(priced);
    OrderRemarks order = new OrderRemarks(context.request(), plan.desired()[0]);
    String reason =
        load.map(expected ->
                Reason.forPlan(expected, guarded, plan, limits.request().counts().limits().min())
                    + Reason.spare(context.parameters().spareReplicas(), problem, plan)
                    + order.text()
                    + new UnstatedLimit(limits.request(), asked, expected, problem, served)
                        .advice()
                        .map("; "::concat)
                        .orElse(""))
            .orElseGet(() ->
                Reason.withoutLoad(context.request().counts().current(), plan)
                    + order.refusal().map("; "::concat).orElse(""));
    String pause =
        asked
            .pause()
            .text(context.now())
            .filter(text -> !reason.contains(text))
            .map("; "::concat)
            .orElse("");
    return new Decision(
        limits.request(),
        context.stamp(),
        context.route(),
        Mode.SERVE,
        promised ? asked : asked.with(problem.terms().prices()),
        context.horizon().stepSeconds(),
        served,
        load,
        Optional.of(problem),
        plan,
        reason + pause,
        context.timer().millis());
  }

  /**
   * Returns the answer to a request that exceeded its time limit: the count of the fallback policy.
   *
   * @param limitMillis time limit, milliseconds
   */
  static Decision late(PlanningContext context, long limitMillis) {
    return holding(
        context, held -> Reason.forLateStage(context.timer().current(), limitMillis, held));
  }

  /** Returns the count of the fallback policy, with the reason for that count. */
  static Decision holding(PlanningContext context, IntFunction<String> reason) {
    PlanRequest request = context.request();
    boolean demandPresent = request.check().demandPresent();
    boolean paused = context.parameters().pause().stopsScaleUps(context.now());
    int held =
        FallbackPolicy.count(
            request.counts().current(), demandPresent && !paused, request.counts().limits());
    Horizon horizon = context.horizon();
    int[] desired = new int[horizon.answerSteps()];
    Arrays.fill(desired, held);
    SafePlan unplanned = SafePlan.unplanned(desired, List.of(), List.of());
    return new Decision(
        request,
        context.stamp(),
        context.route(),
        Mode.SERVE,
        context.parameters(),
        horizon.stepSeconds(),
        new ServedSteps(horizon.firstStep(), horizon.answerSteps(), demandPresent),
        Optional.empty(),
        Optional.empty(),
        // These floors replace those that the caller has kept from before the pause.
        paused
            ? unplanned.with(new Floors(context.now(), horizon.stepSeconds(), List.of(0), true))
            : unplanned,
        reason.apply(held),
        context.timer().millis());
  }

  /** Returns the decision in observe mode, which answers the current count. */
  Decision observed() {
    return new Decision(
        request,
        stamp,
        route,
        Mode.OBSERVE,
        parameters,
        stepSeconds,
        served,
        load,
        problem,
        plan,
        Reason.forObserving(plan.desired()[0], recommended(), reason),
        stageMillis);
  }

  /** Returns the replicas of the answer that a refused scale-up keeps from running. */
  public int refusedReplicas() {
    return request.reported().orderRefused()
        ? Math.max(0, desired()[0] - request.counts().current())
        : 0;
  }

  /** Returns the answered counts, one for each step. */
  public int[] desired() {
    if (mode == Mode.SERVE) {
      return plan.desired();
    }
    int[] held = new int[plan.desired().length];
    Arrays.fill(held, request.counts().current());
    return held;
  }

  /** Returns whether the rescue engine or the fallback policy answered; never in observe mode. */
  public boolean fallback() {
    return mode == Mode.SERVE && plan.fallback();
  }

  /** Returns whether the caller must not change the count, even if it has changed meanwhile. */
  public boolean noChange() {
    boolean lateAndHeld = problem.isEmpty() && plan.desired()[0] == request.counts().current();
    return mode == Mode.OBSERVE
        || lateAndHeld
        || plan.plan().filter(Plan::changesNothing).isPresent();
  }

  /** Returns the floors for a caller without a plan; none in observe mode. */
  public Optional<Floors> floors() {
    return plan.floors().filter(any -> mode == Mode.SERVE);
  }

  /**
   * Returns the cost of the plan, with the replicas whose removal the safety rules delay; empty for
   * an engine without prices.
   */
  public Optional<PlanPrice> price() {
    Optional<PlanPrice> planned = plan.plan().flatMap(Plan::price);
    if (planned.isEmpty()
        || plan.corrections().stream()
            .noneMatch(each -> each.kind() == SafePlan.Correction.Kind.REMOVAL)) {
      return planned;
    }
    int[] counts = plan.wholePlan().clone();
    for (int step = 1; step < served.first(); step++) {
      counts[step] = Math.max(counts[step], Math.min(counts[0], plan.desired()[0]));
    }
    System.arraycopy(plan.desired(), 0, counts, served.first(), served.count());
    return problem.map(posed -> PlanPrice.of(posed, counts));
  }

  /** Returns the problem; empty if it was made without the load. */
  public Optional<PlanProblem> loadProblem() {
    return load.flatMap(expected -> problem);
  }

  /** Returns the promised service level and its error budget; empty if prices decide. */
  public Optional<SloStatus> slo() {
    return loadProblem().flatMap(posed -> posed.terms().slo());
  }

  /** Returns the capacity of a replica, if it is learned. */
  public Optional<Capacity> capacity() {
    return load.flatMap(expected -> expected.lesson().need().capacity());
  }

  /** Returns what a limit would save; empty if the policy states one, or none would save. */
  public Optional<String> advice() {
    return load.flatMap(expected ->
        problem.flatMap(
            posed -> new UnstatedLimit(request, parameters, expected, posed, served).advice()));
  }

  /** Returns the backlog, if the load is a queue. */
  public Optional<QueueState.Figures> queue() {
    return load.flatMap(expected -> expected.lesson().need().queue()).map(QueueState::figures);
  }

  /** Returns the CPU, if that is the load. */
  public Optional<CpuFigures> cpu() {
    return load.flatMap(expected -> expected.lesson().need().cpu());
  }

  /** Returns the capacity of a replica, if the load is that of model servers. */
  public Optional<ModelCapacity> model() {
    return load.flatMap(expected -> expected.lesson().need().model());
  }

  /** Returns the unit of the load; empty if none was read. */
  public Optional<String> unit() {
    return load.map(expected -> expected.lesson().need().unit());
  }

  /** Returns the errors, the slowness or the backlog that the plan answers. */
  public Optional<Incident> incident() {
    return load().flatMap(expected -> expected.lesson().remarks().incident());
  }

  /**
   * Returns the count that would run now if earlier plans had been followed too. A plan begins at
   * the running count, so the ramp keeps its first step near that; the need does not depend on it.
   */
  public int recommended() {
    int kept = served.doubt().isPresent() ? plan.desired()[0] : 0;
    return loadProblem()
        .map(posed -> posed.fleet().limits().clamp(Math.max(served.need(posed), kept)))
        .orElse(plan.desired()[0]);
  }

  /** Returns the replicas that the load needs, whatever the limits say; empty in doubt. */
  public Optional<Integer> need() {
    return loadProblem().filter(any -> served.doubt().isEmpty()).map(served::need);
  }

  /**
   * Returns the load of a running replica, as a share of the most that it may serve; empty while
   * only a lower bound of that is known.
   */
  public OptionalDouble utilization() {
    boolean bounded = cpu().isPresent() || capacity().filter(known -> !known.isOpen()).isPresent();
    return loadProblem().filter(any -> bounded).stream()
        .mapToDouble(posed ->
            load.orElseThrow().collected().load().latest()
                / request.counts().current()
                / cpu()
                    .map(figures -> figures.ceiling().cores())
                    .orElse(posed.replica().requestsPerSecond()))
        .filter(Double::isFinite)
        .findAny();
  }

  /** Returns the signals and the verdict of an engine with triggers; empty for the others. */
  public Optional<RuleInput> ruleInput() {
    return problem.flatMap(posed -> posed.clusterSignals().ruleInput());
  }

  /**
   * Returns the names of the limits that bind the plan; empty if there is no plan from the load.
   */
  public Optional<List<String>> bindingLimits() {
    return loadProblem().flatMap(posed -> plan.plan().map(found -> BindingLimits.of(posed, found)));
  }

  /** Whether the optimizer answers its plans. */
  public enum Mode {
    /** The answer is the plan. */
    SERVE,
    /** The answer is the current count; plans are only recorded. */
    OBSERVE;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /** The direction in which a decision changes the count. */
  public enum Direction {
    /** More replicas than running. */
    UP,
    /** Fewer replicas than running. */
    DOWN,
    /** No change, or no answer. */
    NONE;

    /** Returns the name in lower case. */
    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the direction with a label. */
    public static Optional<Direction> of(String label) {
      return Arrays.stream(values()).filter(each -> each.label().equals(label)).findFirst();
    }

    static Direction of(int current, int planned) {
      return planned > current ? UP : planned < current ? DOWN : NONE;
    }
  }
}
