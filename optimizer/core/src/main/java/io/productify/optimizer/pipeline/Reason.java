package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Proportional;
import io.productify.optimizer.plan.reason.Sized;
import io.productify.optimizer.plan.request.SpareReplicas;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import java.util.stream.Collectors;

/**
 * The sentence that explains a decision to an operator: how the count follows from the load, then
 * all that has bounded or corrected it.
 */
final class Reason {

  private static final String SEPARATOR = "; ";

  private Reason() {}

  /** Explains a plan that was made from the load, for a policy with a minimum. */
  static String forPlan(ExpectedLoad expected, PlanGuard.Guarded guarded, SafePlan safe, int min) {
    PlanProblem problem = guarded.problem();
    int firstStep = guarded.served().first();
    boolean withinLatency =
        expected.collected().objectives().capacity().filter(LatencyCapacity::isLimit).isPresent();
    Sized sized =
        new Sized(
            expected.collected().load(),
            expected.forecast(),
            expected.surging(),
            problem,
            firstStep,
            explained(safe),
            withinLatency,
            expected.collected().present().contains(Series.RESPONSE_TIME));
    return expected.lesson().need().explain(sized)
        + BoundCount.remarks(problem, firstStep, safe, min)
        + remarks(expected, safe);
  }

  /**
   * Returns the count that a reason begins with: that of the engine, or the one that a pause keeps.
   */
  static int explained(SafePlan safe) {
    return safe.corrections().stream().anyMatch(each -> each.kind() == Correction.Kind.PAUSE)
        ? safe.desired()[0]
        : safe.raw()[0];
  }

  /** Names all that changes the count, or is in doubt. */
  private static String remarks(ExpectedLoad expected, SafePlan safe) {
    return expected.lesson().remarks().sentences().stream()
            .map(remark -> SEPARATOR + remark)
            .collect(Collectors.joining())
        + expected.collected().objectives().missingBound().map(SEPARATOR::concat).orElse("")
        + doubt(expected.collected().load(), safe)
        + remarks(safe);
  }

  /** Names what is missing, unless a correction does. */
  private static String doubt(MeasuredLoad load, SafePlan safe) {
    boolean named =
        safe.corrections().stream().anyMatch(each -> each.kind() == Correction.Kind.DOUBT);
    return load.quality().doubt().filter(why -> !named).map(why -> SEPARATOR + why).orElse("");
  }

  /** Names the spare replicas of a plan, or says that a limit leaves no room for all of them. */
  static String spare(SpareReplicas spare, PlanProblem problem, SafePlan safe) {
    int count = safe.raw()[0];
    if (spare.amount() == 0 || count == 0) {
      return "";
    }
    return problem.countFor(
                Proportional.coveredInMostCases(problem.workload().coverage()[problem.firstStep()]))
            > count
        ? "; too few for all spare_replicas"
        : "; %d are spare_replicas".formatted(spare.within(count));
  }

  /** Explains a plan that was made without the load: by the engine's notes, or as a held count. */
  static String withoutLoad(int current, SafePlan safe) {
    boolean grounded =
        safe.notes().stream()
            .map(Plan.Note::kind)
            .anyMatch(kind -> kind == Plan.Note.Kind.GROUNDS || kind == Plan.Note.Kind.NO_CHANGE);
    String remarks = remarks(safe);
    return grounded
        ? remarks.substring(SEPARATOR.length())
        : "scaling is on hold at %d%s".formatted(current, remarks);
  }

  /** Explains the answer to a request that exceeded its time limit. */
  static String forLateStage(Stage stage, long limitMillis, int held) {
    return "the %s stage was late (limit %d ms), holding %d"
        .formatted(stage.label(), limitMillis, held);
  }

  /** Explains an answer in observe mode. */
  static String forObserving(int planned, int recommended, String reason) {
    return "observe mode: would have set %d; %s%s"
        .formatted(
            planned,
            reason,
            planned == recommended ? "" : "; further steps would lead to " + recommended);
  }

  private static String remarks(SafePlan safe) {
    String notes =
        safe.notes().stream().map(note -> SEPARATOR + note.text()).collect(Collectors.joining());
    String corrections =
        safe.corrections().stream()
            .map(Correction::reason)
            .map(reason -> SEPARATOR + reason)
            .collect(Collectors.joining());
    String held = safe.plan().isEmpty() ? "; holding %d".formatted(safe.desired()[0]) : "";
    return notes + corrections + held;
  }
}
