package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.pipeline.Decision.Direction;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.reactive.Block;
import io.productify.optimizer.plan.engine.reactive.NodeNeed;
import io.productify.optimizer.plan.engine.reactive.Recommendation;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import io.productify.optimizer.plan.request.Command;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;

/**
 * The part of a decision that is kept after the request, in the decision log and in {@code GET
 * /serving}. Requests without an answer have one, too.
 *
 * @param stamp time and id
 * @param target the application and its task group
 * @param check the scaling check, without its samples
 * @param counts current and allowed replicas
 * @param askedBefore the previous answer for the same target; empty if unknown
 * @param method engine, parameters and duration
 * @param answer the counts; empty for a request without an answer
 * @param load the load; empty if the engine does not use it
 * @param triggers the verdict of an engine with triggers
 * @param reason one sentence for an operator
 * @param error error code of a request without an answer
 * @param shadows the plans of shadow engines, in the order of their names
 */
public record DecisionSummary(
    DecisionStamp stamp,
    ScalingTarget target,
    Check check,
    PlanRequest.Counts counts,
    OptionalInt askedBefore,
    Method method,
    Optional<Answer> answer,
    Optional<Load> load,
    Triggers triggers,
    String reason,
    Optional<ErrorCode> error,
    List<ShadowPlan> shadows) {

  /**
   * The engine, parameters and duration of a decision.
   *
   * @param route the engine, and the rule that chose it
   * @param mode whether the answer was the plan or the current count
   * @param parametersHash hash of the planning parameters; empty for a request without an answer
   * @param stageMillis milliseconds spent in each stage
   */
  public record Method(
      EngineRoute route, Mode mode, String parametersHash, Map<Stage, Double> stageMillis) {

    public Method {
      stageMillis = Map.copyOf(stageMillis);
    }
  }

  /**
   * The counts of a decision.
   *
   * @param stepSeconds length of a step, seconds
   * @param planned the plan after the safety rules, one count for each step, at least 1
   * @param wholePlan the engine's counts for the whole horizon from now on; none from the fallback
   *     policy
   * @param fallback whether the rescue engine or the fallback policy made the plan
   * @param limits names of the limits that bind the plan
   * @param corrections changes by safety rules; not in the decision log
   * @param outcome the result of applying it; only in the decision log, and only if the caller
   *     reports it
   * @param shortReason the decision and its one deciding cause; empty in rows of older versions
   */
  public record Answer(
      int stepSeconds,
      List<Integer> planned,
      List<Integer> wholePlan,
      boolean fallback,
      List<String> limits,
      List<String> corrections,
      Optional<Outcome> outcome,
      String shortReason,
      Circumstances circumstances) {

    /** Creates an answer without a short reason. */
    public Answer(
        int stepSeconds,
        List<Integer> planned,
        List<Integer> wholePlan,
        boolean fallback,
        List<String> limits,
        List<String> corrections,
        Optional<Outcome> outcome) {
      this(
          stepSeconds,
          planned,
          wholePlan,
          fallback,
          limits,
          corrections,
          outcome,
          "",
          Circumstances.UNKNOWN);
    }

    public Answer {
      planned = List.copyOf(planned);
      wholePlan = List.copyOf(wholePlan);
      limits = List.copyOf(limits);
      corrections = List.copyOf(corrections);
      if (planned.isEmpty()) {
        throw new IllegalArgumentException("planned must have at least 1 count, had none");
      }
    }

    static Answer of(Decision decision) {
      return new Answer(
          decision.stepSeconds(),
          listed(decision.plan().desired()),
          listed(decision.plan().wholePlan()),
          decision.plan().fallback(),
          decision.bindingLimits().orElse(List.of()),
          decision.plan().corrections().stream().map(Correction::reason).toList(),
          Optional.empty(),
          ShortReason.of(decision),
          Circumstances.of(decision));
    }

    private static List<Integer> listed(int[] counts) {
      return Arrays.stream(counts).boxed().toList();
    }
  }

  /**
   * The result of applying a decision.
   *
   * @param before the count before
   * @param asked the count that the orchestrator was asked for
   * @param after the replicas that ran afterwards
   * @param error why they are not those asked for; may be empty
   */
  public record Outcome(int before, int asked, int after, String error) {

    /**
     * Returns done, partial if replicas are missing or left over, or failed if the count was not
     * changed.
     */
    public String label() {
      if (asked == before) {
        return "failed";
      }
      return after == asked ? "done" : "partial";
    }
  }

  /**
   * The load in the first answered step.
   *
   * @param observed newest measured rate, requests per second
   * @param expected expected rate, requests per second
   * @param upper upper band, requests per second
   * @param health the kind of load, and the drift of its forecasts
   * @param demand expected demand, demand units
   * @param capacity capacity of one replica, demand units
   * @param requestsPerSecondPerReplica capacity of one replica, requests per second
   * @param model the forecast model; not in the decision log
   * @param present the series that Prometheus has; not in the decision log
   * @param slo the promised service level and its error budget; empty if prices decide
   */
  public record Load(
      double observed,
      double expected,
      double upper,
      ForecastHealth health,
      double demand,
      double capacity,
      double requestsPerSecondPerReplica,
      Optional<Forecast.Model> model,
      Set<Series> present,
      Optional<SloStatus> slo) {

    static Load of(ExpectedLoad load, PlanProblem problem, int firstStep) {
      int step = problem.forecastStep(firstStep);
      return new Load(
          load.collected().load().latest(),
          load.forecast().mean()[step],
          load.forecast().upper()[step],
          load.health(),
          problem.workload().demand()[firstStep],
          problem.replica().capacity(),
          problem.replica().requestsPerSecond(),
          Optional.of(named(load.forecast().model())),
          load.collected().present(),
          problem.terms().slo());
    }

    private static Forecast.Model named(Forecast.Model model) {
      return new Forecast.Model(model.name(), model.reason());
    }
  }

  /**
   * The verdict of an engine with triggers.
   *
   * @param blockedBy why it did not scale; empty if nothing prevented it
   * @param score urgency of a scale-up, 0 to 1; empty for an engine without triggers
   * @param hostSignal why more nodes are needed; empty if they are not
   */
  public record Triggers(
      Optional<String> blockedBy, OptionalDouble score, Optional<String> hostSignal) {

    /** The value for an engine without triggers. */
    public static final Triggers NONE =
        new Triggers(Optional.empty(), OptionalDouble.empty(), Optional.empty());

    static Triggers of(Recommendation recommendation) {
      return new Triggers(
          recommendation.blockedBy().map(Block::label),
          OptionalDouble.of(recommendation.score()),
          recommendation.nodeNeed().map(NodeNeed::text));
    }
  }

  public DecisionSummary {
    shadows = List.copyOf(shadows);
  }

  /**
   * Returns the decision and its one cause; without an answer, the beginning of the reason. A
   * command keeps its whole comment.
   */
  public String shortReason() {
    if (check.source().equals(Command.SOURCE)) {
      return reason;
    }
    return answer
        .map(Answer::shortReason)
        .filter(text -> !text.isEmpty())
        .orElseGet(() -> ShortReason.fitted(reason));
  }

  /** Returns the summary of a decision. */
  public static DecisionSummary of(Decision decision) {
    PlanRequest request = decision.request();
    return new DecisionSummary(
        decision.stamp(),
        request.target(),
        request.check().withoutSamples(),
        request.counts(),
        OptionalInt.empty(),
        new Method(
            decision.route(),
            decision.mode(),
            decision.parameters().hash(),
            decision.stageMillis()),
        Optional.of(Answer.of(decision)),
        decision
            .loadProblem()
            .map(problem ->
                Load.of(decision.load().orElseThrow(), problem, decision.served().first())),
        decision.ruleInput().map(RuleInput::recommendation).map(Triggers::of).orElse(Triggers.NONE),
        decision.reason(),
        Optional.empty(),
        List.of());
  }

  /** Returns the summary of a request without an answer. */
  static DecisionSummary ofFailure(PlanningContext context, Mode mode, Throwable cause) {
    PlanRequest request = context.request();
    Failure failure = Failure.of(cause);
    return new DecisionSummary(
        context.stamp(),
        request.target(),
        request.check().withoutSamples(),
        request.counts(),
        OptionalInt.empty(),
        new Method(context.route(), mode, "", Map.of()),
        Optional.empty(),
        Optional.empty(),
        Triggers.NONE,
        failure.explanation(),
        Optional.of(failure.code()),
        List.of());
  }

  /** Returns the row of something that a caller did without a plan. Its engine is {@code none}. */
  public static DecisionSummary ofEvent(
      DecisionStamp stamp,
      ScalingTarget target,
      Check check,
      PlanRequest.Counts counts,
      String reason) {
    return new DecisionSummary(
        stamp,
        target,
        check,
        counts,
        OptionalInt.empty(),
        new Method(new EngineRoute("none", EngineRoute.Origin.REQUEST), Mode.SERVE, "", Map.of()),
        Optional.empty(),
        Optional.empty(),
        Triggers.NONE,
        reason,
        Optional.empty(),
        List.of());
  }

  /** Returns this row as that of a request which was refused for a mistake in it. */
  public DecisionSummary refused(Mode mode) {
    return new DecisionSummary(
        stamp,
        target,
        check,
        counts,
        askedBefore,
        new Method(method.route(), mode, "", Map.of()),
        answer,
        load,
        triggers,
        reason,
        Optional.of(ErrorCode.VALIDATION_FAILED),
        shadows);
  }

  /** Returns this summary with the previous answer for the same target. */
  public DecisionSummary withAskedBefore(OptionalInt count) {
    return new DecisionSummary(
        stamp, target, check, counts, count, method, answer, load, triggers, reason, error,
        shadows);
  }

  /** Returns this summary with the plans of shadow engines. */
  public DecisionSummary withShadows(List<ShadowPlan> plans) {
    return new DecisionSummary(
        stamp,
        target,
        check,
        counts,
        askedBefore,
        method,
        answer,
        load,
        triggers,
        reason,
        error,
        plans);
  }

  /** Returns the promised service level and its error budget; empty if prices decide. */
  public Optional<SloStatus> slo() {
    return load.flatMap(Load::slo);
  }

  /** Returns the answered counts, one for each step; none without an answer. */
  public List<Integer> desired() {
    List<Integer> planned = answer.map(Answer::planned).orElse(List.of());
    return method.mode() == Mode.OBSERVE
        ? Collections.nCopies(planned.size(), counts.current())
        : planned;
  }

  /** Returns the direction in which the plan changes the count, also in observe mode. */
  public Direction direction() {
    return answer
        .map(planned -> Direction.of(counts.current(), planned.planned().get(0)))
        .orElse(Direction.NONE);
  }

  /** Returns whether the answer was a fallback; never in observe mode. */
  public boolean fallback() {
    return method.mode() == Mode.SERVE && answer.filter(Answer::fallback).isPresent();
  }

  /** Returns the end of the last step. */
  public Instant validUntil() {
    long seconds = answer.map(planned -> (long) planned.stepSeconds()).orElse(0L);
    return stamp.now().plusSeconds(seconds * desired().size());
  }

  /**
   * Returns the answered count for a moment; empty after the end of the plan. If the clock was set
   * back, the first count is returned.
   */
  public OptionalInt countAt(Instant now) {
    int stepSeconds = answer.map(Answer::stepSeconds).orElse(1);
    long step = Math.max(0, Duration.between(stamp.now(), now).toSeconds()) / stepSeconds;
    return step < desired().size()
        ? OptionalInt.of(desired().get((int) step))
        : OptionalInt.empty();
  }
}
