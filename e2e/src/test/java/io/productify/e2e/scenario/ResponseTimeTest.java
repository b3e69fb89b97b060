package io.productify.e2e.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.e2e.nomad.GroupId;
import io.productify.e2e.parts.AutoscalerAgent;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Applications whose answers suddenly take much less or much more time than 0.1 s. */
class ResponseTimeTest {

  /** Waits for ten evaluations that leave the count, so that the usual response time is known. */
  private static void awaitSteady(AutoscalerAgent agent, GroupId group, long fewest) {
    AtomicInteger held = new AtomicInteger();
    agent.awaitEvaluation(
        group,
        0,
        line -> line.from() >= fewest && line.to() == line.from() && held.incrementAndGet() >= 10);
  }

  /** Waits for three evaluations with this reason. */
  private static void awaitReason(AutoscalerAgent agent, GroupId group, int mark, String reason) {
    AtomicInteger told = new AtomicInteger();
    agent.awaitEvaluation(
        group, mark, line -> line.reason().contains(reason) && told.incrementAndGet() >= 3);
  }

  /** Without its database it answers errors in 2 ms. */
  @Test
  @Tag("nightly")
  void anApplicationThatFailsFastKeepsItsReplicas() {
    try (Stage stage = Stage.shared("failing-fast")) {
      GroupId shop = stage.group("shop", 12);
      stage.exporter.load(shop, 1150);
      AutoscalerAgent agent = stage.agent(stage.policy(shop).withoutGuard());
      awaitSteady(agent, shop, 12);

      int failing = agent.log().mark();
      stage.exporter.load(shop, 1150, 0.002);
      awaitReason(agent, shop, failing, "planned with 100 ms");
      assertThat(agent.evaluations(shop, failing)).allMatch(line -> line.to() >= 12);
    }
  }

  @Test
  @Tag("nightly")
  void aSlowDatabaseGetsOneScaleUpTest() {
    try (Stage stage = new Stage("slow-database", Map.of())) {

      GroupId shop = stage.group("shop", 2);
      stage.exporter.load(shop, 150);
      AutoscalerAgent agent = stage.agent(stage.policy(shop).withoutGuard());
      awaitSteady(agent, shop, 2);

      int slow = agent.log().mark();
      stage.exporter.load(shop, 150, 1);
      awaitReason(agent, shop, slow, "more replicas did not help");
      assertThat(agent.evaluations(shop, slow)).allMatch(line -> line.to() >= 2 && line.to() <= 4);
    }
  }

  /** A replica answers 50 requests a second, however many wait. */
  @Test
  @Tag("nightly")
  void anOverloadBehindAFlatCounterIsScaledOutOf() {
    try (Stage stage = new Stage("hidden-overload", Map.of())) {
      stage.cpu(3, 95);
      GroupId shop = stage.group("shop", 4);
      AtomicInteger asked = new AtomicInteger(180);
      stage.cluster.onRunning((group, running) -> {
        if (group.equals(shop)) {
          serve(stage, shop, asked.get(), running);
        }
      });
      serve(stage, shop, asked.get(), 4);
      AutoscalerAgent agent =
          stage.agent(
              stage
                  .policy(shop)
                  .withoutGuard()
                  .set("cache_size", "3\n        override_requests_per_second_per_replica = 50"));
      awaitSteady(agent, shop, 4);

      asked.set(900);
      serve(stage, shop, asked.get(), stage.cluster.running(shop));
      stage.awaitCount(shop, count -> count >= 18);
    }
  }

  private static void serve(Stage stage, GroupId group, int asked, long running) {
    double answered = Math.min(asked, 50.0 * running);
    // Answers slow down from 90 % of the capacity on, to ten times the usual time.
    double seconds = 0.1 + 9 * Math.max(0, answered / (50.0 * running) - 0.9);
    stage.exporter.load(group, answered, seconds);
  }
}
