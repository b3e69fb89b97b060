package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.goplugin.Action;
import io.productify.e2e.goplugin.Evaluation;
import io.productify.e2e.goplugin.PluginProcess;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.Haproxy;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.LoadExporter;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PostgresqlServer;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Three optimizers behind HAProxy as shipped, with one PostgreSQL, asked by the real plugin. */
class SeveralOptimizersTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String TOKEN = "hush-several";

  /** 3.5 times the capacity of one replica. */
  private static final double STEADY_LOAD = 3.5 * LoadExporter.REQUESTS_PER_SECOND_PER_REPLICA;

  /**
   * Their processors are busy: each needs one more replica than 3, and then has a cooldown of an
   * hour.
   */
  private final List<Group> busy =
      Stream.of("a", "b", "c", "d", "e", "f").map(name -> new Group(name, "reactive", 3)).toList();

  private final List<Group> steady =
      Stream.of("steady", "calm").map(name -> new Group(name, "exact", 4)).toList();

  private final List<Group> all = Stream.concat(busy.stream(), steady.stream()).toList();

  /** A task group that has as many replicas as were asked for. */
  private static final class Group {
    private final String app;
    private final Map<String, String> check;
    private final List<Action> answers = new CopyOnWriteArrayList<>();
    private volatile long running;

    Group(String app, String engine, long running) {
      this.app = app;
      this.running = running;
      this.check = new HashMap<>(Map.of("metric_app_name", app, "group", "web", "task", "server"));
      check.putAll(Map.of("engine", engine, "min", "1", "max", "20", "cache_size", "1"));
      if (engine.equals("reactive")) {
        check.put("override_scale_up_duration", "0");
        check.put("override_cooldown_after_up", "3600");
        check.put("override_trigger_cooldown_seconds", "0");
      }
    }

    void evaluate(PluginProcess plugin) {
      Action answer = plugin.run(new Evaluation("load", "vector(1)", check, 1), running);
      running = answer.count();
      answers.add(answer);
    }

    long planned() {
      return answers.stream().filter(answer -> source(answer).equals("fresh")).count();
    }

    private static String source(Action answer) {
      return answer.meta().path("source").asText();
    }
  }

  @Test
  void oneThatIsKilledUnderLoadCostsNoCountNoCooldownAndNoAnswer() {
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "several-optimizers")) {
      List<OptimizerService> optimizers = optimizers(scene);
      Haproxy proxy = Haproxy.start(scene, optimizers);
      PluginProcess plugin = scene.startPlugin(TOKEN, Map.of("optimizer_url", proxy.address()));
      AtomicBoolean ended = new AtomicBoolean();
      CompletableFuture<Void> load =
          started(() -> {
            Await.until("the end of the load", () -> asked(plugin, ended));
            return null;
          });
      Await.until(
          "that each busy group got its replica, and each steady one a plan",
          () ->
              busy.stream().allMatch(group -> group.running == 4)
                  && steady.stream().allMatch(group -> group.planned() > 0));
      assertThat(optimizers.stream().flatMap(optimizer -> served(optimizer).stream()))
          .as("each is served by one alone")
          .containsExactlyInAnyOrderElementsOf(all.stream().map(group -> group.app).toList());

      OptimizerService killed =
          optimizers.stream()
              .filter(optimizer -> served(optimizer).contains(busy.get(0).app))
              .findFirst()
              .orElseThrow();
      killed.kill();
      all.forEach(group -> group.answers.clear());
      Await.until(
          "that all are planned without it",
          () -> all.stream().allMatch(group -> group.planned() >= 3));
      ended.set(true);
      load.join();

      assertThat(all)
          .allSatisfy(group ->
              assertThat(group.answers)
                  .as(group.app)
                  .noneMatch(answer -> Group.source(answer).equals("fallback"))
                  .allMatch(answer -> answer.count() >= 4));
      assertThat(busy)
          .allSatisfy(group ->
              assertThat(group.answers)
                  .as("the cooldown of " + group.app)
                  .allMatch(answer -> answer.count() == 4)
                  .anyMatch(answer -> answer.reason().contains("cooldown_up")));
    }
  }

  private boolean asked(PluginProcess plugin, AtomicBoolean ended) {
    all.forEach(group -> group.evaluate(plugin));
    return ended.get();
  }

  /** Starts three optimizers at the same time, and the servers that they need. */
  private List<OptimizerService> optimizers(Scene scene) {

    Map<String, String> settings = new HashMap<>(PostgresqlServer.start(scene).settings());
    PrometheusServer prometheus = PrometheusServer.holding(scene, "prometheus", history());
    List<CompletableFuture<OptimizerService>> starting =
        Stream.generate(
                () -> started(() -> OptimizerService.reading(scene, TOKEN, prometheus, settings)))
            .limit(3)
            .toList();
    return starting.stream().map(CompletableFuture::join).toList();
  }

  /** Returns a history that reaches into the future, so that no scrape can be late. */
  private String history() {
    try (LoadExporter exporter = new LoadExporter()) {
      exporter.cpu(3, 75);
      for (Group group : steady) {
        GroupId id = new GroupId(group.app, "web");
        exporter.replicas(id, 4);
        exporter.load(id, STEADY_LOAD);
      }
      return exporter.future(Duration.ofHours(1));
    }
  }

  private static <T> CompletableFuture<T> started(Supplier<T> work) {
    return CompletableFuture.supplyAsync(work, task -> new Thread(task).start());
  }

  private static List<String> served(OptimizerService optimizer) {
    try {
      JsonNode page = JSON.readTree(Http.get(optimizer.address() + "/serving", TOKEN));
      return page.path("applications").findValuesAsText("app");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
