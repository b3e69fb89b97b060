package io.productify.strategy.optimizer;

import io.productify.client.CallFailure;
import io.productify.client.CallFailure.Kind;
import io.productify.client.Failure;
import io.productify.control.Plan;

/** The result of a request for a plan. */
public sealed interface PlanReply {

  /**
   * A plan.
   *
   * @param plan the plan, already validated
   */
  record Planned(Plan plan) implements PlanReply {}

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
