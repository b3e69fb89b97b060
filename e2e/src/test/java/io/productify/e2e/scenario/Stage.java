package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.control.Limits;
import io.productify.e2e.nomad.Cluster;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.nomad.NomadApi;
import io.productify.e2e.nomad.ScaleCall;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.HclText;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.LoadExporter;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.NotInTimeException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.LongPredicate;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Everything that a scenario runs: the stand-in for Nomad, applications under load, Prometheus, the
 * optimizer, and the agent with the plugin. Replicas follow what the agent asks of the cluster.
 */
final class Stage implements AutoCloseable {

  private static final ObjectMapper JSON = new ObjectMapper();

  /** Started by the first scenario that shares it, and ended with this JVM. */
  private static Optional<Stage> common = Optional.empty();

  final Scene scene;
  final Cluster cluster;
  final LoadExporter exporter;
  final PrometheusServer prometheus;
  final OptimizerService optimizer;
  final String token;
  private final String name;
  private final NomadApi nomad;
  private final Path logs;
  private Optional<HclText> configuration = Optional.empty();

  /** Starts all but the agent, for a scenario that breaks or configures something. */
  Stage(String name, Map<String, String> settings) {
    this.name = name;
    scene = new Scene(Parts.fromSystemProperties(), name);
    logs = scene.directory();
    token = UUID.randomUUID().toString();
    try {
      exporter = scene.own(new LoadExporter());
      cluster = scene.own(new Cluster(Duration.ofMillis(500)));
      cluster.onRunning(exporter::replicas);
      nomad = scene.own(NomadApi.serve(cluster));
      prometheus = PrometheusServer.start(scene, "prometheus", exporter.port());
      Map<String, String> all = new TreeMap<>(settings);
      all.put("OPTIMIZER_NOMAD_ADDRESS", nomad.address());
      optimizer = OptimizerService.reading(scene, token, prometheus, all);
      prometheus.scrape(optimizer.port());
    } catch (RuntimeException e) {
      scene.close();
      throw e;
    }
  }

  private Stage(String name, Stage running) {
    this.name = name;
    scene = new Scene(Parts.fromSystemProperties(), name);
    logs = running.logs;
    token = running.token;
    exporter = running.exporter;
    cluster = running.cluster;
    nomad = running.nomad;
    prometheus = running.prometheus;
    optimizer = running.optimizer;
  }

  /** Shares all but the agent with other scenarios; each has groups of its own. */
  static Stage shared(String name) {
    Stage running = common.orElseGet(() -> new Stage("common", Map.of()));
    common = Optional.of(running);
    return new Stage(name, running);
  }

  /** Registers the group "web" of a job, idle, with a count of 1 to 20. */
  GroupId group(String job, int count) {
    return group(job, new Limits(1, 20), count);
  }

  GroupId group(String job, Limits limits, int count) {
    GroupId group = new GroupId(name + "-" + job, "web");
    exporter.load(group, 0);
    cluster.add(group, limits, count);
    return group;
  }

  /**
   * The shipped predictive policy for a group, at the pace of a test. It plans by prices, so that
   * counts follow the load closely from the first minute.
   */
  HclText policy(GroupId group) {
    return policy("predictive.hcl", "shop", group)
        .setText("cooldown_on_scale_up", "2s")
        .set("service_level", "0")
        .replace("requests_per_second_per_replica = 100", "")
        .replace("[1m]", "[4s]");
  }

  /** A shipped policy for a group instead of that of the file's job: evaluated every second. */
  HclText policy(String file, String job, GroupId group) {
    HclText policy =
        HclText.read(scene.parts().policies().resolve("files/" + file))
            .setText("evaluation_interval", "1s")
            .setText("cooldown", "3s")
            .set("cache_size", "3\n        order_interval = \"2s\"")
            .replace(job, group.job());
    return new HclText(group.job() + ".hcl", patient(policy).text());
  }

  /** The shipped policy for scaling to zero, on the exporter's series in the place of Caddy's. */
  HclText policyFromZero(GroupId group) {
    return policy("scale-from-zero.hcl", "reports", group)
        .setText(
            "query",
            "sum(pfy_activator_pending_requests{app='%s'}) or vector(0)".formatted(group.job()))
        .replace("load          = \"caddy:", "task  = \"server\"\napp = \"")
        .set("service_level", "0");
  }

  /** Puts the deadline of a policy's evaluations out of reach. */
  static HclText patient(HclText policy) {
    String block = "strategy \"productify-scaler\" {";
    HclText withKey =
        policy.text().contains("run_deadline =")
            ? policy
            : policy.replace(block, block + "\nrun_deadline = 0");
    return withKey.setText("run_deadline", Await.LIMIT.toSeconds() + "s");
  }

  /** The predictive check alone, planned by the reactive engine and asked again each second. */
  HclText reactivePolicy(GroupId group) {
    return policy(group).withoutGuard().set("cache_size", "1\n        engine = \"reactive\"");
  }

  AutoscalerAgent agent(HclText... policies) {
    return agent(prometheus, AutoscalerAgent.Additions.NONE, policies);
  }

  /** Starts an agent whose own queries may go to another Prometheus than the optimizer's. */
  AutoscalerAgent agent(
      PrometheusServer source, AutoscalerAgent.Additions more, HclText... policies) {
    return AutoscalerAgent.start(
        scene,
        new AutoscalerAgent.Addresses(
            nomad.address(), source.address(), optimizer.address(), token),
        List.of(policies),
        more);
  }

  /** The line of the plugin's configuration that names the optimizer. */
  String optimizerUrl() {
    return "optimizer_url = \"" + optimizer.address() + '"';
  }

  /**
   * Replaces {@link #optimizerUrl} in the plugin's configuration and lets the agent reload. Returns
   * the place in the agent's log from which that holds.
   */
  int reload(AutoscalerAgent agent, String lines) {
    HclText first = configuration.orElseGet(() -> HclText.read(scene.path("agent/agent.hcl")));
    configuration = Optional.of(first);
    scene.write("agent/agent.hcl", first.replace(optimizerUrl(), lines).text());
    int mark = agent.log().mark();
    agent.process().signal("HUP");
    return mark;
  }

  /** Sets the processor use of all groups "web", and waits until Prometheus has it. */
  void cpu(int allocations, int percent) {
    assertThat(logs)
        .as("later scenarios would read this processor use: set it on a stage of its own")
        .isEqualTo(scene.directory());
    exporter.cpu(allocations, percent);
    String use =
        "100 * max(nomad_client_allocs_cpu_total_ticks) / max(nomad_client_allocs_cpu_allocated)";
    Await.until("the processor use in Prometheus", () -> value(use).equals("" + percent));
  }

  /** What Prometheus answers to a query; empty if it has nothing. */
  String value(String query) {
    try {
      String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
      String answer = Http.get(prometheus.address() + "/api/v1/query?query=" + encoded);
      return JSON.readTree(answer).at("/data/result/0/value/1").asText();
    } catch (IOException e) {
      throw new UncheckedIOException("Prometheus did not respond " + query, e);
    }
  }

  ScaleCall awaitCount(GroupId group, LongPredicate wanted) {
    return awaitCall(group, call -> wanted.test(call.count().orElse(-1)));
  }

  /** Waits until the cluster is called like that. */
  ScaleCall awaitCall(GroupId group, Predicate<ScaleCall> wanted) {
    try {
      Await.until("a call", () -> cluster.calls(group).stream().anyMatch(wanted));
    } catch (NotInTimeException e) {
      throw new AssertionError(
          "the cluster was not called like that for %s within %d s, only %s"
              .formatted(group, Await.LIMIT.toSeconds(), cluster.calls(group)),
          e);
    }
    return cluster.calls(group).stream().filter(wanted).findFirst().orElseThrow();
  }

  /** No program may show a token, however loud its log. */
  void assertTokensStayHidden(String... tokens) {
    for (Path directory : List.of(scene.directory(), logs)) {
      try (Stream<Path> files = Files.list(directory)) {
        for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
          assertThat(Files.readString(log)).as(log.toString()).doesNotContain(tokens);
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot read the logs", e);
      }
    }
  }

  @Override
  public void close() {
    assertTokensStayHidden(token);
    scene.close();
  }
}
