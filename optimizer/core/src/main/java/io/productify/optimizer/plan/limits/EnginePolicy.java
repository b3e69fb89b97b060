package io.productify.optimizer.plan.limits;

import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.Hold;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.reactive.ReactivePolicy;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Map;
import java.util.Set;

/**
 * Makes {@code enabled}, {@code min_replicas} and {@code max_replicas} of a scaling policy act with
 * every engine, and names the settings that the engine does not use.
 */
record EnginePolicy(PolicyResolver policies) {

  PlanningContext applyTo(PlanningContext context) {
    PlanRequest request = context.request();
    Engine engine = context.engine();
    PolicyCatalog catalog = policies.catalog().get();
    Map<String, Object> asked = request.options().policy();
    if (asked.isEmpty() && catalog.equals(PolicyCatalog.EMPTY)) {
      nameUnused(context, Map.of());
      return context;
    }
    Map<PolicyField, Object> fields =
        catalog.resolve(request.target(), asked, request.counts().limits(), policies.warnings());
    nameUnused(context, fields);
    ReactivePolicy policy = new ReactivePolicy(fields);
    // The reactive rules read the policy themselves, and so does the stage for reported signals.
    boolean hasLimits =
        engine.needs().equals(Set.of(Need.SIGNALS)) || request.reported().signals().isPresent();
    return new PlanningContext(
        hasLimits ? request : narrowed(request, policy),
        context.stamp(),
        policy.enabled() || engine.needs().contains(Need.SIGNALS) ? engine : Hold.SWITCHED_OFF,
        context.route(),
        context.parameters(),
        context.horizon(),
        context.timer());
  }

  private PlanRequest narrowed(PlanRequest request, ReactivePolicy policy) {
    PlanRequest.Counts counts = request.counts();
    int min = Math.max(counts.limits().min(), policy.min());
    if (policy.max() < Math.max(1, min)) {
      policies
          .warnings()
          .accept(
              "%s: min_replicas and max_replicas of the policy leave no count, and are ignored"
                  .formatted(request.target().name()));
      return request;
    }
    int max = policy.max() == counts.limits().ceiling() ? counts.limits().max() : policy.max();
    return new PlanRequest(
        request.target(),
        request.check(),
        new PlanRequest.Counts(counts.current(), counts.pending(), new Limits(min, max)),
        request.options(),
        request.reported());
  }

  private void nameUnused(PlanningContext context, Map<PolicyField, Object> fields) {
    Set<String> unused =
        UnusedSettings.of(
            context.engine(), context.request().options().overrides().keySet(), fields);
    if (!unused.isEmpty()) {
      policies
          .warnings()
          .accept(
              "%s: the engine %s does not use %s"
                  .formatted(
                      context.target().name(), context.engine().name(), String.join(", ", unused)));
    }
    if (context.request().options().overrides().containsKey(Parameter.REFUSALS_ARE_OVERLOAD)
        && NamedLoad.BUILT_IN.contains(context.target().identity().loadOrDefault().source())) {
      policies
          .warnings()
          .accept(
              "%s: refusals_are_overload has no effect, because this load has no statuses: name a source"
                  .formatted(context.target().name()));
    }
    if (context.request().options().overrides().containsKey(Parameter.VANISHED_LOAD_HOLD)
        && context.request().counts().limits().min() == 0) {
      policies
          .warnings()
          .accept(
              "%s: vanished_load_hold has no effect with a minimum of 0"
                  .formatted(context.target().name()));
    }
    if (context.request().options().overrides().containsKey(Parameter.LATENCY_PERCENT)
        && context.parameters().latency().isEmpty()) {
      policies
          .warnings()
          .accept(
              "%s: latency_percent has no effect without latency_ms"
                  .formatted(context.target().name()));
    }
  }
}
