package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.plan.safety.SafePlan.EngineFault;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Port: receives every decision and every failure, without delaying the answer. Called from many
 * threads. A listener implements only the events it uses.
 */
public interface DecisionListener {

  /** Receives an answer. */
  default void decided(Decision decision) {}

  /** Receives a request that has no answer. */
  default void failed(DecisionSummary failure) {}

  /**
   * Receives the plan of a shadow engine: on the shadow's own thread, or on the request's if the
   * plan was dropped.
   */
  default void shadowed(ShadowPlan shadow) {}

  /** Receives an application that an operator has told the optimizer to forget. */
  default void forgotten(String group, String app) {}

  /** Receives an application that its platform no longer has. Only what was learned of it stays. */
  default void removed(ScalingTarget target, Instant now) {
    forgotten(target.group(), target.app());
  }

  /** Receives an engine that broke, served or shadow: a bug, for the log. */
  default void engineFailed(EngineFault fault) {}

  /** Receives the duration of each stage of a request, milliseconds. */
  default void timed(Map<Stage, Double> stageMillis) {}

  /** Returns a listener that passes every event to several, one after the other. */
  static DecisionListener all(List<DecisionListener> listeners) {
    List<DecisionListener> all = List.copyOf(listeners);
    return new DecisionListener() {
      @Override
      public void decided(Decision decision) {
        all.forEach(listener -> listener.decided(decision));
      }

      @Override
      public void failed(DecisionSummary failure) {
        all.forEach(listener -> listener.failed(failure));
      }

      @Override
      public void shadowed(ShadowPlan shadow) {
        all.forEach(listener -> listener.shadowed(shadow));
      }

      @Override
      public void forgotten(String group, String app) {
        all.forEach(listener -> listener.forgotten(group, app));
      }

      @Override
      public void removed(ScalingTarget target, Instant now) {
        all.forEach(listener -> listener.removed(target, now));
      }

      @Override
      public void engineFailed(EngineFault fault) {
        all.forEach(listener -> listener.engineFailed(fault));
      }

      @Override
      public void timed(Map<Stage, Double> stageMillis) {
        all.forEach(listener -> listener.timed(stageMillis));
      }
    };
  }
}
