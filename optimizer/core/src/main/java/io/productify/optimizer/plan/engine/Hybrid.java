package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.reactive.Block;
import io.productify.optimizer.plan.engine.reactive.ReactiveRules;
import io.productify.optimizer.plan.engine.reactive.Reconciliation;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * An engine that combines a plan from the forecast with the reactive rules.
 *
 * <p>The rules can raise the plan, never lower it. The plan decides when to scale down, and the
 * rules whether the remaining replicas can take over the load. If a signal is missing, the count
 * does not fall. In a crash loop, and if the policy is switched off, the rules alone answer, and
 * keep the count.
 */
public final class Hybrid implements Engine {

  private final Engine planner;
  private final Engine rules = new Reactive();

  /**
   * @param planner engine that plans from the forecast
   */
  public Hybrid(Engine planner) {
    this.planner = planner;
  }

  @Override
  public String name() {
    return "hybrid";
  }

  @Override
  public Set<Need> needs() {
    Set<Need> needs = EnumSet.of(Need.SIGNALS);
    needs.addAll(planner.needs());
    return Set.copyOf(needs);
  }

  @Override
  public Optional<Engine> standIn() {
    return Optional.of(rules);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    RuleInput ruleInput = Reactive.ruleInput(problem);
    if (ruleInput
        .recommendation()
        .blockedBy()
        .filter(Set.of(Block.CRASH_LOOP, Block.DISABLED)::contains)
        .isPresent()) {
      return rules.plan(problem);
    }
    Plan planned = planner.plan(problem);
    int floor = floor(ruleInput);
    int[] counts = raised(planned.counts(), floor, problem);
    List<Plan.Note> notes = new ArrayList<>(planned.notes());
    int total = ruleInput.signals().total();
    boolean raised = !Arrays.equals(counts, planned.counts());
    // The rules' recommendation is the cause only if they add replicas, or keep all of them.
    boolean recommended = floor > total || (raised && floor == total);
    for (Plan.Note note : Reactive.notes(ruleInput, false)) {
      notes.add(
          recommended || note.kind() != Plan.Note.Kind.GROUNDS
              ? note
              : new Plan.Note(Plan.Note.Kind.OVERRULED, note.text()));
    }
    if (raised && floor <= total) {
      notes.add(Plan.Note.grounds("no fewer than %d by the rules".formatted(floor)));
    }
    return Plan.priced(problem, counts, planned.solution(), notes);
  }

  /** Returns the lowest count that the rules allow: with all replicas they add, if they add any. */
  static int floor(RuleInput ruleInput) {
    int total = ruleInput.signals().total();
    int asked = Reconciliation.of(ruleInput).count();
    return asked > total ? asked : Math.min(asked, ReactiveRules.lowestSafeCount(ruleInput));
  }

  /** Raises a plan to a floor, from the first step that can still be changed. */
  static int[] raised(int[] planned, int floor, PlanProblem problem) {
    int[] counts = planned.clone();
    for (int t = problem.firstStep(); t < counts.length; t++) {
      counts[t] = Math.max(counts[t], problem.fleet().limits().clamp(floor));
    }
    return counts;
  }
}
