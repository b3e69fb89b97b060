package io.productify.strategy.optimizer;

import com.google.gson.stream.JsonWriter;
import io.productify.client.PlainText;
import io.productify.control.Limits;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import io.productify.strategy.policy.StrategyConfig.Planning;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * Writes the body of {@code POST /optimize} (docs/contract/optimize-request-full.json). Values from
 * the agent are cut to the optimizer's limits: a user could not correct them.
 */
final class RequestJson {

  /** Enough, because the optimizer reads the load itself. */
  static final int MAX_SAMPLES = 10_000;

  static final int MAX_LABEL_LENGTH = 256;
  static final int MAX_QUERY_LENGTH = 4096;

  private static final String NO_NAME = "-";

  private RequestJson() {}

  static String write(OptimizeRequest request) {
    StringWriter text = new StringWriter();
    try (JsonWriter json = new JsonWriter(text)) {
      json.beginObject();
      writeCheck(json, request.identity());
      writeCounts(json, request.config(), request.replicas());
      writeMetrics(json, newest(request.samples(), MAX_SAMPLES));
      writePlanning(json, request.config().planning());
      json.endObject();
    } catch (IOException e) {
      throw new UncheckedIOException("a StringWriter cannot fail", e);
    }
    return text.toString();
  }

  private static void writeCheck(JsonWriter json, CheckIdentity identity) throws IOException {
    Check check = identity.check();
    Application application = identity.application();
    String name = label(check.name());
    json.name("check").beginObject();
    json.name("name").value(name.isEmpty() ? NO_NAME : name);
    json.name("source").value(label(check.source()));
    json.name("group").value(application.group());
    writeIfSet(json, "metric_app_name", application.metricAppName());
    json.name("task").value(application.task());
    json.name("query").value(PlainText.cut(check.query(), MAX_QUERY_LENGTH));
    writeIfSet(json, "load", application.load());
    writeIfSet(json, "load_matchers", application.loadMatchers());
    writeIfSet(json, "namespace", application.namespace());
    writeIfSet(json, "job", application.job());
    json.endObject();
  }

  private static void writeIfSet(JsonWriter json, String name, String value) throws IOException {
    if (!value.isEmpty()) {
      json.name(name).value(value);
    }
  }

  private static String label(String text) {
    return PlainText.cut(PlainText.stripped(text), MAX_LABEL_LENGTH);
  }

  private static void writeCounts(JsonWriter json, StrategyConfig config, Replicas replicas)
      throws IOException {
    int running = Math.min(replicas.running(), Limits.MAX_COUNT);
    int pending = Math.min(replicas.pending(), Limits.MAX_COUNT - running);
    json.name("current_replicas").value(running);
    if (pending > 0) {
      json.name("pending_replicas").value(pending);
    }
    json.name("min_replicas").value(config.limits().min());
    json.name("max_replicas").value(config.limits().maxOrZero());
    json.name("order_interval_seconds").value(config.orderTiming().interval().toSeconds());
    if (replicas.refused()) {
      json.name("order_refused").value(true);
    }
    if (replicas.reset()) {
      json.name("count_reset").value(true);
    }
    if (replicas.rollingOut()) {
      json.name("rolling_out").value(true);
    }
    writeIfSet(json, "blocked_by", label(replicas.blockedBy().orElse("")));
  }

  /** Returns the last {@code most} samples. */
  static List<Sample> newest(List<Sample> samples, int most) {
    return samples.subList(Math.max(0, samples.size() - most), samples.size());
  }

  private static void writeMetrics(JsonWriter json, List<Sample> samples) throws IOException {
    json.name("metrics").beginArray();
    for (Sample sample : samples) {
      json.beginObject();
      json.name("timestamp").value(sample.time().toString());
      json.name("value");
      if (Double.isFinite(sample.value())) {
        json.value(sample.value());
      } else {
        json.nullValue();
      }
      json.endObject();
    }
    json.endArray();
  }

  private static void writePlanning(JsonWriter json, Planning planning) throws IOException {
    json.name("cache_size").value(planning.cacheSeconds());
    if (!planning.overrides().isEmpty()) {
      json.name("overrides").beginObject();
      for (Map.Entry<String, Object> override : planning.overrides().entrySet()) {
        json.name(override.getKey());
        writeValue(json, override.getValue());
      }
      json.endObject();
    }
    if (planning.engine().isPresent()) {
      json.name("engine").value(planning.engine().get());
    }
  }

  private static void writeValue(JsonWriter json, Object value) throws IOException {
    if (value instanceof BigDecimal number) {
      json.value(number);
    } else if (value instanceof Boolean truth) {
      json.value(truth);
    } else {
      json.value(String.valueOf(value));
    }
  }
}
