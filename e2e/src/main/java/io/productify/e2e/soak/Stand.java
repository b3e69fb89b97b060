package io.productify.e2e.soak;

import io.productify.control.Limits;
import io.productify.e2e.nomad.Cluster;
import io.productify.e2e.nomad.NomadApi;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.FreePorts;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpRequest;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** All parts of the soak test. Each is a process, except the simulated Nomad and its load. */
final class Stand implements AutoCloseable {
  static final int MAX_REPLICAS = 20;

  /** Seconds between two scrapes, and so the step of a plan. */
  static final int STEP_SECONDS = 5;

  /** Seconds that the plugin follows a plan. */
  static final int PLAN_SECONDS = 30;

  /** Seconds between two evaluations of a policy. */
  static final int EVALUATION_SECONDS = 15;

  /** Exit code after SIGKILL, which only this test sends. */
  private static final int KILLED = 137;

  private static final int START_SECONDS = 90;
  private static final Duration ANSWER_LIMIT = Duration.ofSeconds(15);

  final Scene scene;
  final Cluster cluster = new Cluster(Duration.ofSeconds(2));
  final Machine machine;
  final Workload workload;
  final PrometheusServer prometheus;
  final PrometheusProxy proxy;
  final OptimizerService optimizer;
  final AutoscalerAgent agent;
  final String token = UUID.randomUUID().toString();
  final Journal journal;
  private final int pluginMetrics = FreePorts.next();
  private final ScheduledExecutorService threads = Executors.newScheduledThreadPool(3);

  /** Starts all parts, and waits for the first plan in the plugin. */
  Stand(Parts parts, Soak soak, PrintStream out) {
    scene = new Scene(parts, "soak");
    try {
      scene.own(cluster);
      machine = scene.own(new Machine(scene));
      workload = scene.own(new Workload(soak.applications(), new Random(soak.seed()), cluster));
      for (Application app : workload.applications()) {
        long count = Application.needed(app.load(0)) + 1;
        cluster.add(app.group(), new Limits(1, MAX_REPLICAS), count);
      }
      journal = new Journal(out, workload, scene.directory().toString());
      prometheus =
          PrometheusServer.start(
              scene, "prometheus", workload.port(), Duration.ofSeconds(STEP_SECONDS));
      proxy = scene.own(new PrometheusProxy(scene, prometheus.address()));
      optimizer = OptimizerService.start(scene, token, settings());
      each(Duration.ofMillis(200), this::superviseOptimizer);
      agent = startAgent(scene.own(NomadApi.serve(cluster)));
      Duration limit = Duration.ofSeconds(START_SECONDS);
      Await.until("the first plan of the plugin", limit, () -> evaluations().fresh() > 0);
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Repeats a task. An exception in it is a failure, because it checks nothing any more. */
  final void each(Duration pause, Runnable task) {
    var _ =
        threads.scheduleWithFixedDelay(
            () -> {
              try {
                task.run();
              } catch (RuntimeException e) {
                journal.fail("a watch broke", e.toString());
              }
            },
            pause.toMillis(),
            pause.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  /** Restarts the optimizer when it has ended, as Nomad or systemd does. */
  private void superviseOptimizer() {
    OptionalInt exit = optimizer.process().awaitExit(Duration.ZERO);
    if (exit.isPresent()) {
      if (exit.getAsInt() != KILLED) {
        journal.fail("optimizer ended", "expected it to run on, saw exit code " + exit.getAsInt());
      }
      optimizer.restart();
    }
  }

  private Map<String, String> settings() {
    Map<String, String> settings = new HashMap<>(machine.clock());
    settings.put("OPTIMIZER_PROMETHEUS_URL", proxy.address());
    settings.put("OPTIMIZER_SCRAPE_INTERVAL_SECONDS", Integer.toString(STEP_SECONDS));
    settings.put("OPTIMIZER_TRAINING_WINDOW_MINUTES", "60");
    settings.put("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "120");
    settings.put(
        "OPTIMIZER_DECISIONS_URL", "jdbc:sqlite:" + machine.disk().resolve("decisions.db"));
    settings.put("OPTIMIZER_JAVA_OPTS", "-Xmx300m");
    return settings;
  }

  /**
   * The agent queries Prometheus through a proxy, which answers even if Prometheus does not:
   * refused connections would stop its policies for longer than the fault.
   */
  private AutoscalerAgent startAgent(NomadApi nomad) {
    String metrics = "metrics_addr = \"127.0.0.1:" + pluginMetrics + '"';
    String url = "optimizer_url = ";
    return AutoscalerAgent.start(
        scene,
        new AutoscalerAgent.Addresses(
            nomad.address(), proxy.addressForAgent(), optimizer.address(), token),
        workload.applications().stream().map(this::policy).toList(),
        new AutoscalerAgent.Additions(
            "",
            machine.clock(),
            text -> text.setText("log_level", "INFO").replace(url, metrics + "\n" + url)));
  }

  /**
   * Returns the shipped policy; every second application has no reactive guard, so that only the
   * plan scales it. Every fifth one keeps the service level; the others plan by prices and so have
   * less headroom that could hide a fault.
   */
  private HclText policy(Application app) {
    HclText policy =
        HclText.read(scene.parts().policies().resolve("files/predictive.hcl"))
            .setText("evaluation_interval", EVALUATION_SECONDS + "s")
            .setText("cooldown", "15s")
            .setText("cooldown_on_scale_up", "5s")
            .set("service_level", workload.applications().indexOf(app) % 5 == 0 ? "99.9" : "0")
            .set("cache_size", Integer.toString(PLAN_SECONDS))
            .replace("requests_per_second_per_replica = 100", "")
            .replace("[1m]", "[" + 3 * STEP_SECONDS + "s]")
            .replace("\"web\"", '"' + app.group().group() + '"')
            .replace("shop", app.name());
    boolean guarded = workload.applications().indexOf(app) % 2 != 0;
    return new HclText(app.name() + ".hcl", (guarded ? policy : policy.withoutGuard()).text());
  }

  /** Returns the plugin's request for an application. */
  HttpRequest question(Application app) {
    String body =
        """
        {"check": {"name": "soak", "source": "prometheus", "group": "%1$s",
                   "metric_app_name": "%1$s", "task": "server"},
         "current_replicas": %2$d, "min_replicas": 1, "max_replicas": %3$d, "cache_size": %4$d}
        """
            .formatted(app.name(), cluster.desired(app.group()), MAX_REPLICAS, PLAN_SECONDS);
    return optimizer.planRequest(body).timeout(ANSWER_LIMIT).build();
  }

  /**
   * The evaluations of the running plugin, by the plan that answered them.
   *
   * @param fresh with a new plan
   * @param cached with one that it had kept
   * @param fallback without any
   */
  record Evaluations(long fresh, long cached, long fallback) {}

  Evaluations evaluations() {
    Map<String, Long> bySource = pluginCounter("pfy_plugin_evaluations_total", "source");
    return new Evaluations(
        bySource.getOrDefault("fresh", 0L),
        bySource.getOrDefault("cached", 0L),
        bySource.getOrDefault("fallback", 0L));
  }

  /** Returns the evaluations of the running plugin that had no plan, by their reason. */
  Map<String, Long> fallbacks() {
    return pluginCounter("pfy_plugin_fallbacks_total", "reason");
  }

  /** Returns a counter by the values of a label; empty while the plugin does not answer. */
  private Map<String, Long> pluginCounter(String name, String label) {
    Pattern sample =
        Pattern.compile("(?m)^%s\\{.*?%s=\"(\\w+)\".*\\} (\\S+)$".formatted(name, label));
    try {
      return sample
          .matcher(Http.get("http://127.0.0.1:" + pluginMetrics + "/metrics"))
          .results()
          .collect(
              Collectors.toMap(
                  found -> found.group(1),
                  found -> (long) Double.parseDouble(found.group(2)),
                  Long::sum));
    } catch (IOException e) {
      return Map.of();
    }
  }

  @Override
  public void close() {
    // First, because one of them restarts the optimizer.
    threads.shutdownNow();
    scene.close();
  }
}
