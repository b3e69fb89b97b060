package io.productify.optimizer.api.plan;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.outage.LoadRules;
import org.jspecify.annotations.Nullable;

/**
 * The rule by which a caller follows a rising load while it gets no plan.
 *
 * @param query gives the load: requests or items per second, or cores; missing if it must not be
 *     followed
 * @param requestsPerSecondPerReplica the load to give a replica
 * @param spareReplicas on top of those for the load
 * @param fromEpochSecond the end of a pause of scale-ups; 0 without one
 */
public record LoadRuleBody(
    @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String query,
    double requestsPerSecondPerReplica,
    int spareReplicas,
    int maxReplicas,
    long fromEpochSecond) {

  /** Ends the caller's last rule. */
  static final LoadRuleBody NONE = new LoadRuleBody(null, 0, 0, 0, 0);

  /** Returns null if the caller's last rule stays. */
  static @Nullable LoadRuleBody of(Decision decision, MetricsSource source) {
    if (LoadRules.keepsTheLastRule(decision)) {
      return null;
    }
    return source
        .loadQuery(decision.request().target())
        .flatMap(query -> LoadRules.of(decision, query))
        .map(rule ->
            new LoadRuleBody(
                rule.query(), rule.perReplica(), rule.spare(), rule.max(), rule.fromEpochSecond()))
        .orElse(NONE);
  }
}
