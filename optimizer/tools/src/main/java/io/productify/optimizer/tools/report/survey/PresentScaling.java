package io.productify.optimizer.tools.report.survey;

import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.plan.engine.policy.Limits;
import java.util.List;
import java.util.stream.Stream;

/** Explains the counts that ran, and what a policy would change about their limits. */
record PresentScaling(ServiceHistory history, Workload.Spec spec) {
  /** An HPA removes no pod while a metric is this near its target. */
  private static final double NEAR_TARGET = 0.9;

  String causeOfLosses(PastOutcomes outcomes) {
    if (2
            * history.sum(step ->
                Math.round(history.provided(step)) >= spec.maxReplicas() ? outcomes.lost(step) : 0)
        > history.sum(outcomes::lost)) {
      return "its HPA was at its maximum of " + Math.round(spec.maxReplicas());
    }
    return spec.minReplicas() >= 0 || history.isAutoscaled()
        ? "its autoscaler added replicas too late, or too few"
        : "its count is fixed at " + Math.round(usualCount());
  }

  /** Returns what keeps an HPA from removing pods; empty if nothing is known to. */
  String causeOfSurplus() {
    if (usualCount() > spec.minReplicas()
        && history.percentile(25, history::memoryBytes)
            >= Math.min(NEAR_TARGET, 1 - 1 / usualCount()) * spec.memoryTargetBytes()) {
      return "the memory target of its HPA holds it at " + Math.round(usualCount());
    }
    return history.percentile(95, history::ran) <= spec.minReplicas()
        ? "its HPA rests at its minimum of " + Math.round(spec.minReplicas())
        : "";
  }

  private double usualCount() {
    return history.percentile(50, history::ran);
  }

  /** Returns a sentence for each limit that differs from today's. */
  List<String> changesBy(Limits limits) {
    return Stream.concat(
            change("minimum", spec.minReplicas(), 1, limits.min()),
            change("maximum", spec.maxReplicas(), 99, limits.max()))
        .toList();
  }

  private Stream<String> change(String limit, double ofHpa, int percentile, int next) {
    long today = Math.round(ofHpa >= 0 ? ofHpa : history.percentile(percentile, history::ran));
    String verb = next > today ? "raises" : "lowers";
    String from = ofHpa >= 0 ? "the HPA's " + today : "the " + today + " that ran";
    return next == today
        ? Stream.empty()
        : Stream.of("This policy %s the %s from %s to %d.".formatted(verb, limit, from, next));
  }
}
