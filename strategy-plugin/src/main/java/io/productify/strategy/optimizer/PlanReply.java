package io.productify.strategy.optimizer;

import io.productify.client.CallFailure;
import io.productify.client.CallFailure.Kind;
import io.productify.client.Failure;
import io.productify.control.LoadRule;
import io.productify.control.Plan;
import java.util.Optional;

/** The result of a request for a plan. */
public sealed interface PlanReply {

  /**
   * A plan.
   *
   * @param plan the plan, already validated
   * @param rule for the time after it
   * @param keepsRule whether the last rule stays instead, because the optimizer could not plan
   */
  record Planned(Plan plan, Optional<LoadRule> rule, boolean keepsRule) implements PlanReply {

    public Planned(Plan plan) {
      this(plan, Optional.empty(), plan.isBlind());
    }
  }

  /**
   * No plan.
   *
   * @param kind the kind of failure
   * @param words the cause in plain words
   */
  record Failed(Kind kind, String words) implements PlanReply {

    /** Returns the reply that an exception of a request stands for. */
    static PlanReply of(Throwable fault) {
      CallFailure failure = CallFailure.of(fault);
      return new Failed(failure.kind(), Failure.explain(failure));
    }
  }
}
