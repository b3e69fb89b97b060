package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.plan.learning.LoadKind;
import io.productify.optimizer.plan.limits.LimitsResolver;
import io.productify.optimizer.plan.request.Assist;
import io.productify.optimizer.plan.request.PlanningContext;

/**
 * The settings of one request. They are decided here, before anything is read, and no stage changes
 * them.
 *
 * @param context that of the plan, which allows for slow starts
 * @param kind judges replicas by their usual startup time
 */
record SettingsInForce(PlanningContext context, LoadKind kind) {

  /** Applies the optimizer's mode, then the policy, then the defaults of the load's source. */
  static PlanningContext configured(
      PlanningContext asked, Decision.Mode mode, LimitsResolver resolver, MetricsSource source) {
    PlanningContext context =
        resolver.withPolicy(mode == Decision.Mode.OBSERVE ? asked.asObserved() : asked);
    return source.firstTokenSeconds(context.target()).stream()
        .mapToObj(context::forFirstTokens)
        .findAny()
        .orElse(context);
  }

  /**
   * Adds what was learned. A count that was doubled for a full resource may be halved in one step,
   * because the ramp's steps come faster than any new measurement.
   */
  static SettingsInForce of(PlanningContext configured, Learned learned, MetricsSource source) {
    if (!configured.engine().needs().contains(Engine.Need.LOAD)
        || !LoadKind.of(configured, source, learned).learnsStartupTime()) {
      return new SettingsInForce(configured, LoadKind.of(configured, source, learned));
    }
    PlanningContext early =
        withStartup(configured, learned, configured.leadSeconds(learned.startup()));
    boolean doubled =
        learned.safety().utilization().againstSaturation().isOpen()
            || learned.demands().wereFullLately(configured.now().getEpochSecond());
    PlanningContext plan =
        doubled ? early.removingAtOnce(configured.request().counts().current() / 2) : early;
    // A queue is sized while it is learned.
    boolean queue = configured.parameters().maxWaitSeconds().isPresent();
    return new SettingsInForce(
        plan, LoadKind.of(queue ? plan : withStartup(configured, learned, 0), source, learned));
  }

  /** An assisted HPA follows a new minimum with a delay. */
  private static PlanningContext withStartup(
      PlanningContext context, Learned learned, int leadSeconds) {
    int delay = context.request().reported().assist().isPresent() ? Assist.SYNC_PERIOD_SECONDS : 0;
    return learned.startup().learnedSeconds().stream()
        .mapToObj(seconds -> context.withLearnedStartup(seconds + delay + leadSeconds))
        .findAny()
        .orElse(context);
  }
}
