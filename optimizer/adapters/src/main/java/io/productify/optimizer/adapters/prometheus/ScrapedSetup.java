package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.PrometheusClient;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;

/**
 * The namespaces of Nomad and the plans of the optimizer, as Prometheus has them.
 *
 * @param namespaces those of Nomad that have jobs
 * @param hasOptimizer whether it scrapes one
 * @param planned {@code GROUP/KEY} of the applications whose next request is not overdue
 * @param errors the error of the last request by {@code NAMESPACE/JOB/GROUP}, if the next one is
 *     not overdue; empty after a plan
 */
public record ScrapedSetup(
    Set<String> namespaces, boolean hasOptimizer, Set<String> planned, Map<String, String> errors) {
  private static final String POLICY_DUE = "pfy_optimizer_policy_due_timestamp_seconds";

  private static final String OPTIMIZER = "pfy_optimizer_queue_depth";
  private static final String DUE = "pfy_optimizer_request_due_timestamp_seconds";
  private static final String JOBS = "nomad_nomad_job_summary_running";

  public static CompletionStage<ScrapedSetup> read(
      Vertx vertx, PrometheusSettings settings, Instant now) {
    PrometheusClient client = new PrometheusClient(vertx, settings.endpoint(), () -> {});
    String jobs =
        PromQl.selector(new Selector(JOBS, List.of()).where(settings.series().configured()));
    return Uni.combine()
        .all()
        .unis(
            client.instant(List.of(JOBS), "count by (namespace) (%s)".formatted(jobs), now),
            client.instant(List.of(OPTIMIZER), "count(%s)".formatted(OPTIMIZER), now),
            client.instant(List.of(DUE), "count by (group, app) (%s > time())".formatted(DUE), now),
            client.instant(
                List.of(POLICY_DUE),
                "max by (policy, error, reason) (%s > time())".formatted(POLICY_DUE),
                now))
        .with((namespaces, optimizers, due, policies) ->
            new ScrapedSetup(
                namespaces.series().stream()
                    .map(one -> one.label("namespace"))
                    .filter(name -> !name.isEmpty())
                    .collect(Collectors.toSet()),
                !optimizers.series().isEmpty(),
                due.series().stream()
                    .map(one -> one.label("group") + "/" + one.label("app"))
                    .collect(Collectors.toSet()),
                policies.series().stream()
                    .collect(
                        Collectors.toMap(
                            one -> one.label("policy"),
                            one -> one.label(one.label("reason").isEmpty() ? "error" : "reason"),
                            (one, other) -> one.isEmpty() ? other : one))))
        .onTermination()
        .invoke(client::close)
        .subscribeAsCompletionStage();
  }

  public boolean plans(ScalingTarget target) {
    return planned.contains(target.group() + "/" + target.app());
  }
}
