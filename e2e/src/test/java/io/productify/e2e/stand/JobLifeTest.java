package io.productify.e2e.stand;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.stand.JobFile.Replica;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One job on a real Nomad, from its first policy to its removal. */
@Tag("nomad")
class JobLifeTest {

  private static final Duration STEP = Duration.ofSeconds(2);
  private static final Policies POLICIES = new Policies(1, 3, STEP, STEP);
  private static final Replica REPLICA = new Replica(40, STEP, Duration.ofSeconds(1), 100);
  private static final String LOAD = "traefik:shop@nomad";
  private static final String[] EDITS = {
    "job = \"shop\"", "group = \"web\"", "load_matchers = \"method=GET\"", "max = 2"
  };

  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "job-life");
  private static NomadStand stand;

  @BeforeAll
  static void start() {
    stand =
        new NomadStand(
            SCENE,
            STEP,
            Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5", "OPTIMIZER_TREE_HISTORY_POINTS", "0"));
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  @Test
  void itKeepsItsNameThroughEditsFollowsItsLoadWithoutTheOptimizerAndLeavesQuietly() {
    Job job = run(POLICIES.promise(LOAD, "plan_interval = 2"));
    String key;
    try (Visitors visitors = new Visitors(stand, job, 2)) {
      JsonNode first = awaitPage(page -> page.at("/request/max_replicas").asInt() == 3);
      key = first.at("/summary/app").asText();
      assertThat(first.at("/request/min_replicas").asInt()).isEqualTo(1);
      assertThat(first.at("/summary/identity/job").asText()).isEqualTo("shop");

      run(POLICIES.promise(LOAD, "service_levle = 99").replaceFirst("service_level .*", ""));
      Await.until(
          "the doctor's finding",
          () ->
              doctor()
                  .matches(
                      "(?s).*fault default/shop/web [^\n]*service_levle .*did you mean service_level.*1 to 3 replicas.*"));
      stand.optimizer().process().awaitLine(0, "policy of default/shop/web is refused");

      run(POLICIES.promise(LOAD, "plan_interval = 2\n" + String.join("\n", EDITS)));
      awaitPage(page -> page.at("/request/max_replicas").asInt() == 2);
      stand.optimizer().process().stop();
      stand.optimizer().restart();
      awaitPage(page -> page.at("/request/max_replicas").asInt() == 2);
      assertThat(stand.applications())
          .singleElement()
          .satisfies(row -> assertThat(row.path("app").asText()).isEqualTo(key));

      Await.until("the rule in the state directory", () -> stateHas("method.*load_rule"));
      stand.optimizer().kill();
      int mark = stand.agent().log().mark();
      stand.agent().pluginJvm().destroyForcibly();
      stand.agent().awaitLine(mark, "serving");
      visitors.rate(15);
      stand.agent().awaitLine(mark, "optimizer unreachable, holding 1; raised for the load to ");
      Await.until("the second replica", () -> job.count() == 2);
    }

    stand.optimizer().restart();
    stand.nomad().command("job", "stop", "-purge", "-detach", "shop");
    Await.until(
        "the series of the removal",
        () -> metrics().contains("pfy_optimizer_removed_timestamp_seconds{app=\"" + key));
  }

  private static Job run(String check) {
    return stand.run(JobFile.of("shop", 1, REPLICA, POLICIES.of(check)));
  }

  private static JsonNode awaitPage(Predicate<JsonNode> wanted) {
    Await.until("the application", () -> !stand.applications().isEmpty() && wanted.test(page()));
    return page();
  }

  private static JsonNode page() {
    return stand.askOptimizer("/applications/-/shop@nomad");
  }

  private static boolean stateHas(String pattern) {
    try (Stream<Path> files = Files.list(SCENE.path("agent/state"))) {
      for (Path file : files.filter(one -> one.toString().endsWith(".json")).toList()) {
        if (Files.readString(file).matches(".*" + pattern + ".*")) {
          return true;
        }
      }
      return false;
    } catch (IOException deletedMeanwhile) {
      return false;
    }
  }

  private static String metrics() {
    try {
      return Http.get(stand.optimizer().address() + "/metrics");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static String doctor() {
    ChildProcess doctor =
        SCENE.start(
            "doctor",
            List.of(
                SCENE.parts().optimizer().toString(),
                "doctor",
                "--prometheus",
                stand.prometheus().address()),
            stand.nomad().variables());
    doctor.awaitExit();
    return doctor.log().tail(100).replaceAll(" +", " ");
  }
}
