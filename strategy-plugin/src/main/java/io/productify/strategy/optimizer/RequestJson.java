package io.productify.strategy.optimizer;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.productify.client.Json;
import io.productify.client.PlainText;
import io.productify.control.Limits;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import io.productify.strategy.policy.StrategyConfig.Planning;
import java.util.List;
import java.util.Optional;

/**
 * Writes the body of {@code POST /optimize} (docs/contract/optimize-request-full.json). Values from
 * the agent are cut to the optimizer's limits: a user could not correct them.
 */
final class RequestJson {

  /** Enough, because the optimizer reads the load itself. */
  static final int MAX_SAMPLES = 10_000;

  static final int MAX_LABEL_LENGTH = 256;
  static final int MAX_QUERY_LENGTH = 4096;
  private static final int MAX_MISTAKE_LENGTH = 1000;

  private static final String NO_NAME = "-";

  private RequestJson() {}

  static String write(OptimizeRequest request) {
    Planning planning = request.config().planning();
    JsonObject body = new JsonObject();
    body.add("check", check(request.identity(), request.policy()));
    addIfSet(
        body,
        "mistake",
        PlainText.cut(
            PlainText.oneLine(String.join("; ", request.config().misspelled())),
            MAX_MISTAKE_LENGTH));
    addCounts(body, request.config(), request.replicas());
    body.add("metrics", metrics(newest(request.samples(), MAX_SAMPLES)));
    body.addProperty("cache_size", planning.cacheSeconds());
    if (!planning.overrides().isEmpty()) {
      body.add("overrides", Json.of(planning.overrides()).tree());
    }
    planning.engine().ifPresent(engine -> body.addProperty("engine", engine));
    return body.toString();
  }

  /** Writes the body of {@code POST /events} for a check that Nomad no longer has. */
  static String removed(CheckIdentity identity, JobPolicy policy) {
    JsonObject body = new JsonObject();
    body.add("check", check(identity, Optional.of(policy)));
    body.addProperty("reason", "Nomad no longer has this check of " + label(policy.name().text()));
    body.addProperty("removed", true);
    return body.toString();
  }

  private static JsonObject check(CheckIdentity identity, Optional<JobPolicy> policy) {
    Check check = identity.check();
    Application application = identity.application();
    String name = label(check.name());
    JsonObject json = new JsonObject();
    json.addProperty("name", name.isEmpty() ? NO_NAME : name);
    json.addProperty("source", label(check.source()));
    json.addProperty("group", application.group());
    addIfSet(json, "metric_app_name", application.metricAppName());
    json.addProperty("task", application.task());
    json.addProperty("query", PlainText.cut(check.query(), MAX_QUERY_LENGTH));
    addIfSet(json, "load", application.load());
    addIfSet(json, "load_matchers", application.loadMatchers());
    addIfSet(json, "namespace", application.namespace());
    addIfSet(json, "job", application.job());
    policy
        .filter(known -> !known.isInAFile())
        .ifPresent(known -> {
          json.addProperty("policy_id", label(known.id()));
          json.addProperty("nomad_namespace", label(known.name().namespace()));
          json.addProperty("nomad_job", label(known.name().job()));
          json.addProperty("nomad_group", label(known.name().group()));
        });
    return json;
  }

  private static void addCounts(JsonObject body, StrategyConfig config, Replicas replicas) {
    int running = Math.min(replicas.running(), Limits.MAX_COUNT);
    int pending = Math.min(replicas.pending(), Limits.MAX_COUNT - running);
    body.addProperty("current_replicas", running);
    if (pending > 0) {
      body.addProperty("pending_replicas", pending);
    }
    body.addProperty("min_replicas", config.limits().min());
    body.addProperty("max_replicas", config.limits().maxOrZero());
    body.addProperty("order_interval_seconds", config.orderTiming().interval().toSeconds());
    if (replicas.refused()) {
      body.addProperty("order_refused", true);
    }
    if (replicas.reset()) {
      body.addProperty("count_reset", true);
    }
    if (replicas.rollingOut()) {
      body.addProperty("rolling_out", true);
    }
    addIfSet(body, "blocked_by", label(replicas.blockedBy().orElse("")));
  }

  private static JsonArray metrics(List<Sample> samples) {
    JsonArray metrics = new JsonArray();
    for (Sample sample : samples) {
      JsonObject json = new JsonObject();
      json.addProperty("timestamp", sample.time().toString());
      json.addProperty("value", Double.isFinite(sample.value()) ? sample.value() : null);
      metrics.add(json);
    }
    return metrics;
  }

  private static void addIfSet(JsonObject json, String name, String value) {
    if (!value.isEmpty()) {
      json.addProperty(name, value);
    }
  }

  private static String label(String text) {
    return PlainText.cut(PlainText.stripped(text), MAX_LABEL_LENGTH);
  }

  /** Returns the last {@code most} samples. */
  static List<Sample> newest(List<Sample> samples, int most) {
    return samples.subList(Math.max(0, samples.size() - most), samples.size());
  }
}
