package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.reactive.Block;
import io.productify.optimizer.plan.engine.reactive.Recommendation;
import io.productify.optimizer.plan.engine.reactive.Reconciliation;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * An engine that scales by current signals: every step gets the count that the reactive rules give.
 * It ignores forecast and prices.
 */
public final class Reactive implements Engine {

  @Override
  public String name() {
    return "reactive";
  }

  @Override
  public Set<Need> needs() {
    return Set.of(Need.SIGNALS);
  }

  @Override
  public Plan plan(PlanProblem problem) {
    RuleInput ruleInput = ruleInput(problem);
    return Plan.constant(
        problem,
        Reconciliation.of(ruleInput).count(),
        notes(ruleInput, keepsCount(ruleInput, problem.fleet())));
  }

  /**
   * Tells whether the current count must stay. This is so for an application that must not be
   * scaled, even below its lowest count. It is also so if the rules change nothing and no replica
   * is pending; with pending replicas the count is repeated, because the last answer may be lost.
   */
  private static boolean keepsCount(RuleInput ruleInput, Fleet fleet) {
    boolean guarded = ruleInput.recommendation().blockedBy().filter(Block::isGuard).isPresent();
    int total = ruleInput.signals().total();
    boolean steady =
        Reconciliation.of(ruleInput).count() == total && ruleInput.signals().pending() == 0;
    return guarded || (steady && fleet.limits().clamp(total) == total);
  }

  /**
   * @throws NoPlanException if the signals were not read
   */
  static RuleInput ruleInput(PlanProblem problem) {
    return problem
        .clusterSignals()
        .ruleInput()
        .orElseThrow(() -> new NoPlanException("the signals were not read"));
  }

  /**
   * Returns the change, its reason, the rule that blocked it, and any change by hand.
   *
   * @param keepsCount whether the current count must stay
   */
  static List<Plan.Note> notes(RuleInput ruleInput, boolean keepsCount) {
    Recommendation recommendation = ruleInput.recommendation();
    Reconciliation outcome = Reconciliation.of(ruleInput);
    String blocked =
        recommendation.blockedBy().map(Block::label).map(" (blocked by %s)"::formatted).orElse("");
    int change = outcome.count() - ruleInput.signals().total();
    String result = change == 0 ? "no change" : "%+d".formatted(change);
    List<Plan.Note> notes = new ArrayList<>();
    boolean toTheLowest = change > 0 && recommendation.change() <= 0;
    String text =
        toTheLowest
            ? "reactive: %s: the lowest count is %d".formatted(result, ruleInput.policy().min())
            : "reactive: %s%s: %s".formatted(result, blocked, recommendation.text());
    notes.add(keepsCount ? Plan.Note.noChange(text) : Plan.Note.grounds(text));
    recommendation.fired().stream()
        .sorted()
        .findFirst()
        .filter(trigger -> recommendation.change() > 0)
        .ifPresent(trigger -> notes.add(Plan.Note.grounds(trigger.meaning())));
    outcome.event().map(Plan.Note::manualChange).ifPresent(notes::add);
    return notes;
  }
}
