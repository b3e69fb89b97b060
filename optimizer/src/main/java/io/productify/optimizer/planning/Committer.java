package io.productify.optimizer.planning;

import io.productify.optimizer.engine.reactive.RuleInput;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Decision.Mode;
import io.productify.optimizer.planning.PlanningContext.Stage;
import io.productify.optimizer.planning.Shadows.ShadowPlan;
import io.productify.optimizer.safety.SafePlan.EngineFault;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The stage that records a decision and passes it to the listeners. A dry run leaves no record.
 *
 * @param mode whether the answer is the plan or the current count
 * @param listener receives every decision: gauges, log, {@code /serving}, shadow engines
 * @param memory decisions of the other instances
 */
public record Committer(Mode mode, DecisionListener listener, SharedMemory memory) {

  /** Creates the delivery of a single instance. */
  public Committer(Mode mode, DecisionListener listener) {
    this(mode, listener, SharedMemory.NONE);
  }

  /** Reads the last decisions of the other instances; without them no replica may be removed. */
  CompletionStage<PlanningContext> recalled(PlanningContext context) {
    context.begin(Stage.METRICS);
    return memory.recall(context.request().target()).thenApply(context::knowingOthers);
  }

  /** Records a decision and returns the answer, unless the request has been answered already. */
  Decision deliver(PlanningContext context, Decision decision) {
    decision.plan().faults().forEach(listener::engineFailed);
    context.begin(Stage.RECORD);
    return record(context, decision);
  }

  /** Records a decision and returns the answer, which in observe mode is the current count. */
  Decision record(PlanningContext context, Decision decision) {
    Decision answer = mode == Mode.OBSERVE ? decision.observed() : decision;
    if (!context.request().options().dryRun()) {
      listener.decided(answer);
      answer.ruleInput().ifPresent(ruleInput -> listener.decided(answer, ruleInput));
    }
    listener.timed(context.timer().millis());
    return answer;
  }

  /** Records a request that has no answer. */
  void failed(PlanningContext context, Throwable cause) {
    if (!context.request().options().dryRun()) {
      listener.failed(DecisionSummary.ofFailure(context, mode, cause));
    }
  }

  /** Returns the answer as soon as the other instances can read it, or after a short time limit. */
  CompletionStage<Decision> kept(Decision answer) {
    return answer.request().options().dryRun()
        ? CompletableFuture.completedStage(answer)
        : memory.kept(answer.request().target()).thenApply(done -> answer);
  }

  /** Port: the decisions that several instances of the optimizer share. */
  public interface SharedMemory {

    /** There is only one instance. */
    SharedMemory NONE =
        new SharedMemory() {
          @Override
          public CompletionStage<Boolean> recall(ScalingTarget target) {
            return CompletableFuture.completedStage(true);
          }

          @Override
          public CompletionStage<Void> kept(ScalingTarget target) {
            return CompletableFuture.completedStage(null);
          }
        };

    /**
     * Reads the last decision of the other instances for a target. Ends within a short time limit
     * and never fails.
     *
     * @return false if it could not be read: then no replica may be removed
     */
    CompletionStage<Boolean> recall(ScalingTarget target);

    /** Ends when the last change of the target's count is stored, or after a short time limit. */
    CompletionStage<Void> kept(ScalingTarget target);
  }

  /**
   * Port: receives every decision and every failure, without delaying the answer. Called from many
   * threads. A listener implements only the events it uses.
   */
  public interface DecisionListener {

    /** Receives an answer. */
    default void decided(Decision decision) {}

    /**
     * Receives an answer of an engine with triggers, with the signals and the verdict behind it.
     */
    default void decided(Decision decision, RuleInput ruleInput) {}

    /** Receives a request that has no answer. */
    default void failed(DecisionSummary failure) {}

    /**
     * Receives the plan of a shadow engine: on the shadow's own thread, or on the request's if the
     * plan was dropped.
     */
    default void shadowed(ShadowPlan shadow) {}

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
        public void decided(Decision decision, RuleInput ruleInput) {
          all.forEach(listener -> listener.decided(decision, ruleInput));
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
}
