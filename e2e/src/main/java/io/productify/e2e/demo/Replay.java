package io.productify.e2e.demo;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.e2e.goplugin.Action;
import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.parts.Http;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;

/**
 * Evaluates the scaling check of the demo once a second, as an agent does: it asks the plugin with
 * the running count, and the count of the answer runs one evaluation later.
 */
final class Replay {

  static final int DAY_SECONDS = 30;
  static final int SPEED = 86_400 / DAY_SECONDS;
  static final String SERVICE_LEVEL = "99.9";
  static final String GROUP = "web";

  private static final Duration TICK = Duration.ofSeconds(1);
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String CHECK = "predictive";
  private static final int MIN = 1;
  private static final int MAX = 20;

  /** One step, so that each reason belongs to the count beside it. */
  private static final int CACHE_SECONDS = 1;

  private final PluginProcess plugin;
  private final String optimizer;
  private final String token;
  private final String app;
  private final String query;

  /** Replays an application with the optimizer at this address, which takes this token. */
  Replay(PluginProcess plugin, String optimizer, String token, String app) {
    this.plugin = plugin;
    this.optimizer = optimizer;
    this.token = token;
    this.app = app;
    this.query = "sum(rate(pfy_total_requests{app=\"" + app + "\"}[1m])) or vector(0)";
  }

  /** Plays so many evaluations and shows each when it happens. */
  List<Moment> play(int evaluations, Consumer<Moment> shown) throws IOException {
    // The first request takes the optimizer a second: the day begins after it.
    Outlook first = outlook(1, "&dry_run=true");
    List<Moment> moments = new ArrayList<>();
    long start = System.nanoTime();
    long due = start;
    long running =
        Math.max(MIN, (long) Math.ceil(first.observed() / first.requestsPerSecondPerReplica()));
    for (int i = 0; i < evaluations; i++) {
      // A late evaluation delays the later ones, so two are never less than a second apart.
      due = awaitTick(due) + TICK.toNanos();
      Duration time = Duration.ofNanos(System.nanoTime() - start);
      Outlook outlook = outlook(running, "");
      Action action = plugin.run(evaluation(outlook.observed()), running);
      Moment moment = new Moment(time, outlook, running, action);
      moments.add(moment);
      shown.accept(moment);
      running = action.direction() == Action.Direction.NONE ? running : action.count();
    }
    return moments;
  }

  /** Waits until then, and returns when it is over. */
  private static long awaitTick(long due) {
    long left;
    while ((left = due - System.nanoTime()) > 0) {
      LockSupport.parkNanos(left);
    }
    return System.nanoTime();
  }

  private Evaluation evaluation(double observed) {
    Map<String, String> config =
        Map.of(
            "metric_app_name",
            app,
            "group",
            GROUP,
            "task",
            "server",
            "min",
            Integer.toString(MIN),
            "max",
            Integer.toString(MAX),
            "service_level",
            SERVICE_LEVEL,
            "override_max_scale_down",
            Integer.toString(MAX),
            "cache_size",
            Integer.toString(CACHE_SECONDS));
    return new Evaluation(CHECK, query, config, observed);
  }

  /** Asks the optimizer for its explanation; this changes no count. */
  private Outlook outlook(long running, String parameters) throws IOException {
    ObjectNode request = JSON.createObjectNode();
    ObjectNode check = request.putObject("check");
    check.put("name", CHECK).put("source", "prometheus").put("query", query);
    check.put("group", GROUP).put("metric_app_name", app).put("task", "server");
    request.put("current_replicas", running).put("min_replicas", MIN).put("max_replicas", MAX);
    request.put("cache_size", CACHE_SECONDS).putArray("metrics");
    request
        .putObject("overrides")
        .put("max_scale_down", MAX)
        .put("service_level", Double.parseDouble(SERVICE_LEVEL));
    HttpResponse<String> response =
        Http.postJson(optimizer + "/optimize?explain=true" + parameters, token, request.toString());
    if (response.statusCode() != 200) {
      throw new IOException(
          "the optimizer answered " + response.statusCode() + ": " + response.body());
    }
    return Outlook.of(JSON.readTree(response.body()));
  }
}
