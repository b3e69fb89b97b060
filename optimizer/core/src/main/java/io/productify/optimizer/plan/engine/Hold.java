package io.productify.optimizer.plan.engine;

import java.util.List;
import java.util.Set;

/** An engine that keeps the current count. The limits still apply. */
public final class Hold implements Engine {

  /** Stands in for the engine of a policy with {@code enabled: false}: not even limits apply. */
  public static final Hold SWITCHED_OFF =
      new Hold(List.of(Plan.Note.noChange("scaling is switched off")));

  private final List<Plan.Note> notes;

  public Hold() {
    this(List.of());
  }

  private Hold(List<Plan.Note> notes) {
    this.notes = notes;
  }

  @Override
  public String name() {
    return "hold";
  }

  @Override
  public Set<Need> needs() {
    return Set.of();
  }

  @Override
  public Plan plan(PlanProblem problem) {
    return Plan.constant(problem, problem.fleet().running(), notes);
  }
}
