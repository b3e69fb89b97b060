package io.productify.optimizer.api.plan;

import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/**
 * A workload of Swarm or Kubernetes becomes another application when its load changes. This reports
 * the earlier one as removed, so that no alert waits for its requests. Thread-safe.
 */
@Singleton
final class LoadChanges {

  /** Two clusters that share an optimizer may have workloads of one name, which take turns. */
  private static final int REQUESTS_IN_A_ROW = 3;

  private record Last(ScalingTarget target, int othersSince) {}

  private final Map<List<?>, Last> byWorkload;
  private final Committer committer;
  private final Clock clock;

  LoadChanges(OptimizerConfig config, Committer committer, Clock clock) {
    this.byWorkload = BoundedMap.leastRecentlyUsed(config.servingCapacity());
    this.committer = committer;
    this.clock = clock;
  }

  synchronized void asked(PlanRequest request) {
    Orchestrator orchestrator = Orchestrator.ofSource(request.check().source());
    if (orchestrator == Orchestrator.NOMAD || request.options().dryRun()) {
      return;
    }
    ScalingTarget target = request.target();
    byWorkload.merge(workload(orchestrator, target), new Last(target, 0), this::after);
  }

  private Last after(Last last, Last now) {
    if (last.target.app().equals(now.target.app())) {
      return now;
    }
    if (last.othersSince + 1 < REQUESTS_IN_A_ROW) {
      return new Last(last.target, last.othersSince + 1);
    }
    committer.listener().removed(last.target, clock.instant());
    return now;
  }

  /** On Swarm the group is the service, and the name may come from the load. */
  private static List<?> workload(Orchestrator orchestrator, ScalingTarget target) {
    Identity identity = target.identity();
    return List.of(
        target.group(),
        identity.job(),
        orchestrator == Orchestrator.SWARM ? "" : identity.name(),
        identity.matchers().stream().filter(each -> each.label().equals("cluster")).toList());
  }
}
