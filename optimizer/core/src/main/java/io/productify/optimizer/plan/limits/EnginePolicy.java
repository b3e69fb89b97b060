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
public record EnginePolicy(PolicyResolver policies) {

  public PlanningContext applyTo(PlanningContext context) {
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
      warn(request, "min_replicas and max_replicas of the policy leave no count, and are ignored");
      return request;
    }
    int max = policy.max() == counts.limits().ceiling() ? counts.limits().max() : policy.max();
    return request.withLimits(new Limits(min, max));
  }

  private void nameUnused(PlanningContext context, Map<PolicyField, Object> fields) {
    PlanRequest request = context.request();
    Set<Parameter> typed = request.options().overrides().keySet();
    Set<String> unused = UnusedSettings.of(context.engine(), typed, fields);
    if (!unused.isEmpty()) {
      warn(
          request,
          "the engine %s does not use %s"
              .formatted(context.engine().name(), String.join(", ", unused)));
    }
    if (typed.contains(Parameter.REFUSALS_ARE_OVERLOAD)
        && NamedLoad.BUILT_IN.contains(request.target().identity().loadOrDefault().source())) {
      warn(
          request,
          "refusals_are_overload has no effect, because this load has no statuses: name a source");
    }
    if (typed.contains(Parameter.VANISHED_LOAD_HOLD) && request.counts().limits().min() == 0) {
      warn(request, "vanished_load_hold has no effect with a minimum of 0");
    }
    if (typed.contains(Parameter.IDLE_TIME) && request.counts().limits().min() > 0) {
      warn(request, "idle_time has an effect only with a minimum of 0");
    }
    if (typed.contains(Parameter.LATENCY_PERCENT) && context.parameters().latency().isEmpty()) {
      warn(request, "latency_percent has no effect without latency_ms");
    }
  }

  private void warn(PlanRequest request, String mistake) {
    policies.warnings().accept(request.target().name() + ": " + mistake);
  }
}
