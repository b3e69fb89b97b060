package io.productify.optimizer.plan.safety;

import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.Hybrid;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.Reactive;
import io.productify.optimizer.plan.safety.SafePlan.Correction;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The safety rules that every plan passes before it is served, in this order:
 *
 * <ol>
 *   <li>An unusable plan is replaced: by a plan of the rescue engine, else by the fallback policy.
 *   <li>The ramp limits each change, starting from the current count.
 *   <li>The limits of the policy hold for each count, even if that breaks the ramp.
 *   <li>No count is below the highest {@link Floor}.
 *   <li>Replicas are removed only after the load has fallen.
 *   <li>A changed count lasts until the next order can take effect.
 * </ol>
 *
 * <p>Every change leaves a {@link Correction}. The rescue engine and the last two rules apply only
 * to engines that plan from the load. An answer "no change" is served unchanged.
 */
public final class SafetyShell {

  /** Rules without a rescue engine: the fallback policy replaces an unusable plan. */
  public static final SafetyShell WITHOUT_RESCUE = new SafetyShell(Optional.empty());

  private final Optional<Engine> rescue;

  private SafetyShell(Optional<Engine> rescue) {
    this.rescue = rescue;
  }

  /**
   * @param rescue the engine that plans again if the plan of another engine is unusable
   */
  public SafetyShell(Engine rescue) {
    this(Optional.of(rescue));
  }

  /**
   * Applies the rules to the proposal of an engine.
   *
   * @param problem the engine's problem, with the time that is left for the rescue engine
   */
  public SafePlan admit(Proposal proposal, PlanProblem problem, ServedSteps served) {
    SafePlan safe = usableAndBounded(proposal, problem, served);
    RemovalGuard removals = new RemovalGuard(problem);
    Optional<Floor> highest = served.highestFloor();
    if (highest.isPresent()) {
      safe = removals.atLeast(highest.get(), safe);
    }
    return proposal.isFromLoad()
        ? new OrderGuard(problem, served).untilTheNextOrder(removals.untilTheLoadHasFallen(safe))
        : safe;
  }

  private SafePlan usableAndBounded(Proposal proposal, PlanProblem problem, ServedSteps served) {
    if (usable(proposal, problem, served)) {
      return bounded(proposal, problem, served, List.of());
    }
    List<Proposal> refused = new ArrayList<>(List.of(proposal));
    for (Engine engine : replacements(proposal)) {
      Proposal afresh = Proposal.of(engine, problem);
      if (usable(afresh, problem, served)) {
        return bounded(afresh, problem, served, refused);
      }
      refused.add(afresh);
    }
    return fallback(problem.fleet(), served, refused);
  }

  /**
   * Returns the engines to try after a failure. If the failed one had reactive rules, they hold for
   * as long as they work.
   */
  private List<Engine> replacements(Proposal failed) {
    return rescue
        .filter(engine -> failed.isFromLoad() && !engine.name().equals(failed.engine()))
        .map(engine ->
            failed.needs().contains(Need.SIGNALS)
                ? List.of(new Hybrid(engine), new Reactive(), engine)
                : List.of(engine))
        .orElse(List.of());
  }

  private static boolean usable(Proposal proposal, PlanProblem problem, ServedSteps served) {
    return proposal
        .plan()
        .filter(plan -> plan.price().stream().allMatch(PlanPrice::isFinite))
        .map(Plan::counts)
        .filter(counts -> counts.length >= served.first() + served.count())
        .filter(counts -> counts.length <= problem.steps())
        .filter(counts -> Arrays.stream(counts).allMatch(count -> count >= 0))
        .isPresent();
  }

  private static List<Correction> corrections(List<Proposal> refused) {
    return refused.stream()
        .map(proposal -> new Correction(Correction.Kind.UNUSABLE, whyRefused(proposal)))
        .toList();
  }

  private static String whyRefused(Proposal proposal) {
    return proposal.plan().isPresent()
        ? Proposal.failed(proposal.engine())
            + ": its plan is too short, too long, negative or not priced in numbers"
        : proposal.failure();
  }

  private static List<EngineFault> faults(List<Proposal> refused) {
    return refused.stream().flatMap(proposal -> proposal.fault().stream()).toList();
  }

  private static SafePlan fallback(Fleet fleet, ServedSteps served, List<Proposal> refused) {
    int[] desired = new int[served.count()];
    Arrays.fill(
        desired, FallbackPolicy.count(fleet.running(), served.demandPresent(), fleet.limits()));
    return SafePlan.unplanned(desired, corrections(refused), faults(refused));
  }

  private static SafePlan bounded(
      Proposal proposal, PlanProblem problem, ServedSteps served, List<Proposal> refused) {
    Plan plan = proposal.plan().orElseThrow();
    int from = served.first();
    int[] raw = Arrays.copyOfRange(plan.counts(), from, from + served.count());
    Bounded bounded =
        plan.changesNothing()
            ? new Bounded(raw, raw, raw.clone())
            : Bounded.of(raw, problem.fleet());
    List<Correction> corrections = new ArrayList<>(corrections(refused));
    bounded.note(corrections, Correction.Kind.RAMP);
    bounded.note(corrections, Correction.Kind.LIMITS);
    return new SafePlan(
        bounded.desired(),
        raw,
        Optional.of(plan),
        !refused.isEmpty(),
        corrections,
        faults(refused));
  }

  /**
   * Counts of each step: from the engine, then within the ramp, then within the limits. The ramp of
   * a step starts from the limited count of the step before.
   */
  private record Bounded(int[] raw, int[] ramped, int[] desired) {

    static Bounded of(int[] raw, Fleet fleet) {
      int[] ramped = new int[raw.length];
      int[] desired = new int[raw.length];
      int lowest = fleet.running();
      int highest = fleet.withPending();
      for (int i = 0; i < raw.length; i++) {
        long most = (long) highest + fleet.ramp().maxUp();
        long least = (long) lowest - fleet.ramp().maxDown();
        ramped[i] = (int) Math.max(0, Math.max(least, Math.min(most, raw[i])));
        desired[i] = fleet.limits().clamp(ramped[i]);
        lowest = desired[i];
        highest = desired[i];
      }
      return new Bounded(raw, ramped, desired);
    }

    /**
     * Adds a correction for the first count that a rule changed, unless the result is the engine's
     * own count.
     */
    void note(List<Correction> corrections, Correction.Kind kind) {
      boolean byRamp = kind == Correction.Kind.RAMP;
      int[] before = byRamp ? raw : ramped;
      int[] after = byRamp ? ramped : desired;
      String rule = byRamp ? "the ramp" : "the limits";
      for (int i = 0; i < raw.length; i++) {
        if (raw[i] != desired[i] && before[i] != after[i]) {
          corrections.add(
              new Correction(kind, "%s changed %d to %d".formatted(rule, before[i], after[i])));
          return;
        }
      }
    }
  }

  /**
   * The result of an engine: a plan, or the reason why there is none.
   *
   * @param engine the engine's name
   * @param needs the input that it planned from
   * @param plan empty if it found none
   * @param failure why it found none, for an operator; empty with a plan
   * @param cause the exception, if the engine has a bug
   */
  public record Proposal(
      String engine,
      Set<Need> needs,
      Optional<Plan> plan,
      String failure,
      Optional<Throwable> cause) {

    /** Returns a plan that was made from the load. */
    static Proposal planned(String engine, Plan plan) {
      return new Proposal(engine, Set.of(Need.LOAD), Optional.of(plan), "", Optional.empty());
    }

    public boolean isFromLoad() {
      return needs.contains(Need.LOAD);
    }

    /**
     * Runs an engine. An exception gives a proposal without a plan, except for errors such as
     * {@code OutOfMemoryError}.
     */
    public static Proposal of(Engine engine, PlanProblem problem) {
      Optional<Plan> plan = Optional.empty();
      String failure = "";
      Optional<Throwable> cause = Optional.empty();
      try {
        plan = Optional.ofNullable(engine.plan(problem));
        failure = plan.isPresent() ? "" : failed(engine.name()) + ": it gave no plan";
      } catch (NoPlanException e) {
        failure = String.valueOf(e.getMessage());
      } catch (RuntimeException | StackOverflowError | LinkageError | AssertionError e) {
        failure = failed(engine.name());
        cause = Optional.of(e);
      }
      return new Proposal(engine.name(), engine.needs(), plan, failure, cause);
    }

    /** Returns the message for operators; the exception itself is only logged. */
    static String failed(String engine) {
      return "engine %s failed".formatted(engine);
    }

    /** Returns the exception with the engine's name; empty if there was none. */
    public Optional<EngineFault> fault() {
      return cause.map(thrown -> new EngineFault(engine, thrown));
    }
  }
}
