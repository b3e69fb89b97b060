package io.productify.optimizer.plan.limits;

import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.policy.PolicyCatalog;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import io.productify.optimizer.plan.engine.reactive.ReactivePolicy;
import io.productify.optimizer.plan.request.PlanRequest;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Finds the scaling policy of a request. Each method takes the count of the last plan, or 0.
 *
 * @param catalog the current policy file
 * @param warnings receives the mistakes in a policy, for every request again
 */
public record PolicyResolver(Supplier<PolicyCatalog> catalog, Consumer<String> warnings) {

  /** Returns the fields of the policy, with the limits of {@link #narrow}. */
  public Map<PolicyField, Object> policy(PlanRequest request, int lastCount) {
    return fields(narrow(request, lastCount), lastCount);
  }

  /** A caller with signals leaves the limits that it does not name to the policy file. */
  PlanRequest narrow(PlanRequest request, int lastCount) {
    if (request.reported().signals().isEmpty()) {
      return request;
    }
    ReactivePolicy policy = new ReactivePolicy(fields(request, lastCount));
    PlanRequest.Counts counts = request.counts();
    int highest =
        Math.max(counts.current() + counts.pending(), Math.max(policy.min(), policy.max()));
    // Limits that contradict each other force no change, and still bound the growth.
    Limits limits =
        policy.min() < 1 || policy.min() > policy.max()
            ? new Limits(counts.limits().min(), counts.limits().clamp(highest))
            : new Limits(policy.min(), policy.max() == Limits.MAX_REPLICAS ? 0 : policy.max());
    return request.withLimits(limits);
  }

  /**
   * If a caller with signals names no highest count, that of the policy file only stops growth: a
   * mistyped label must not cut a service down to the default.
   */
  private Map<PolicyField, Object> fields(PlanRequest request, int lastCount) {
    PlanRequest.Counts counts = request.counts();
    Map<String, Object> asked = request.options().policy();
    Map<PolicyField, Object> policy =
        catalog.get().resolve(request.target(), asked, counts.limits(), warnings);
    PolicyField max = PolicyField.MAX_REPLICAS;
    if (request.reported().signals().isPresent()
        && max.parse(asked.getOrDefault(max.key(), "")).isEmpty()) {
      ReactivePolicy resolved = new ReactivePolicy(policy);
      int kept =
          Math.max(
              counts.current() + counts.pending(), request.reported().countReset() ? lastCount : 0);
      policy.put(
          max, counts.limits().clamp(Math.max(kept, Math.max(resolved.min(), resolved.max()))));
    }
    return policy;
  }
}
