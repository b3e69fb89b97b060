package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import io.productify.e2e.parts.EvaluationLine;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.PrometheusServer;
import io.productify.e2e.process.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The optimizer, or the Prometheus that it reads, goes away and comes back. */
class OutageTest {

  private static final ObjectMapper JSON = new ObjectMapper();

  private static Stage stage;
  private static AutoscalerAgent agent;
  private static GroupId shop;
  private static GroupId hasty;

  /**
   * The agent's own queries go to another Prometheus: without an answer to them it would not ask
   * the plugin at all.
   */
  @BeforeAll
  static void start() {
    stage = new Stage("outage", Map.of());
    shop = stage.group("shop", 3);
    hasty = stage.group("hasty", 3);
    stage.exporter.load(shop, 350);
    stage.exporter.load(hasty, 250);
    PrometheusServer other =
        PrometheusServer.start(stage.scene, "second-prometheus", stage.exporter.port());
    agent =
        stage.agent(
            other,
            AutoscalerAgent.Additions.NONE,
            stage.policy(shop).withoutGuard().set("cache_size", "2"),
            stage.policy(hasty).withoutGuard().set("cache_size", "2"));
  }

  @AfterAll
  static void end() {
    stage.close();
  }

  private static void awaitFreshPlan(GroupId group) {
    agent.awaitEvaluation(group, agent.log().mark(), line -> line.meta().contains("source:fresh"));
  }

  @Test
  void withoutTheOptimizerThePluginHoldsTheCount() {
    awaitFreshPlan(shop);
    stage.optimizer.kill();
    try {
      int killed = agent.log().mark();
      stage.exporter.load(shop, 50);
      Await.until("the end of the last plan", () -> !held(killed).isEmpty());
      int calls = stage.cluster.calls(shop).size();
      Await.until("three evaluations without a plan", () -> held(killed).size() >= 3);
      assertThat(held(killed)).allSatisfy(OutageTest::assertNoFewer);
      assertThat(stage.cluster.calls(shop).stream().skip(calls))
          .allMatch(call -> call.count().orElse(call.before()) >= call.before());
    } finally {
      stage.optimizer.restart();
    }

    stage.exporter.load(shop, 950);
    awaitFreshPlan(shop);
    stage.awaitCount(shop, count -> count >= 9);
  }

  /** The last plan may have seen less load than the plugin now reads itself. */
  private static void assertNoFewer(EvaluationLine line) {
    assertThat(line.meta()).contains("source:fallback");
    assertThat(line.to()).isGreaterThanOrEqualTo(line.from());
    assertThat(line.reason())
        .containsPattern("(holding (the )?|raised for the load to )" + line.to());
  }

  private static List<EvaluationLine> held(int mark) {
    return agent.evaluations(shop, mark).stream()
        .filter(line -> line.meta().contains("source:fallback"))
        .toList();
  }

  @Test
  void withoutMetricsTheCountIsHeld() {
    awaitFreshPlan(hasty);
    stage.prometheus.kill();
    try {
      assertNoFewer(
          agent.awaitEvaluation(
              hasty,
              agent.log().mark(),
              line -> line.reason().contains("503 metrics_unavailable")));
    } finally {
      stage.prometheus.restart();
    }

    stage.exporter.load(hasty, 950);
    awaitFreshPlan(hasty);
    stage.awaitCount(hasty, count -> count >= 9);
  }

  @Test
  void anOptimizerThatIsStartedAgainWithinACooldownDoesNotActASecondTime() {
    GroupId hot = stage.group("hot", 3);
    stage.cpu(3, 75);
    Await.until(
        "that replicas are added for the processor",
        () -> optimize(hot, 3).at("/desired/0").asInt() == 4);
    stage.optimizer.process().stop();
    // Its first answer counts, and a late one would not name the cooldown.
    stage.optimizer.restartWith(Map.of());

    JsonNode answer = optimize(hot, 4);
    assertThat(answer.path("desired")).hasSize(1).allMatch(count -> count.asInt() == 4);
    assertThat(answer.path("reason").asText())
        .contains("blocked by cooldown_up", "of 3600 s since replicas were added");
  }

  private static JsonNode optimize(GroupId group, int current) {
    String body =
        """
        {"check": {"name": "load", "source": "prometheus", "group": "web",
         "metric_app_name": "%s", "task": "server"}, "engine": "reactive", "cache_size": 1,
         "current_replicas": %d, "min_replicas": 1, "max_replicas": 20,
         "overrides": {"scale_up_duration": 0, "trigger_cooldown_seconds": 0, "cooldown_after_up": 3600}}
        """
            .formatted(group.job(), current);
    try {
      HttpResponse<String> answer =
          Http.postJson(stage.optimizer.address() + "/optimize", stage.token, body);
      assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
      return JSON.readTree(answer.body());
    } catch (IOException e) {
      throw new UncheckedIOException("the optimizer did not respond", e);
    }
  }
}
