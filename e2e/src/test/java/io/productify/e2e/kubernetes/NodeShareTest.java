package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.ChildProcess;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A share of the nodes, with a worked table of its specification (a window of five minutes, and the
 * default tolerance of 10 %). Each test has a controller of its own.
 */
@Tag("kubernetes")
@Execution(ExecutionMode.SAME_THREAD)
class NodeShareTest {

  private static final Instant START = Instant.parse("2030-01-01T10:00:00Z");
  private static final String FIVE_MINUTES =
      ", behavior: {scaleUp: {stabilizationWindowSeconds: 300}, scaleDown: {stabilizationWindowSeconds: 300}}";
  private static final Scene SCENE =
      new Scene(Parts.fromSystemProperties(), "kubernetes-node-share");

  private static Installation cluster;

  private final PlayedClock clock = new PlayedClock(SCENE, START);
  private final List<ChildProcess> controllers = new ArrayList<>();

  @BeforeAll
  static void start() {
    cluster = new Installation(SCENE, Duration.ofSeconds(15), Map.of());
  }

  @AfterEach
  void stopController() {
    controllers.forEach(ChildProcess::stop);
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  /** A StatefulSet, and the pool of nodes that it follows. */
  private static final class Cache {
    final Workload workload;
    int first;
    int next;

    Cache(String name, int replicas, int nodes) {
      workload =
          new Workload(cluster.api, "default", "StatefulSet", name)
              .create(replicas, 0)
              .awaitReady(replicas);
      resize(nodes);
    }

    void follow(int percent, String share, String more) {
      workload.autoscale(
          "nodeShare: {percentageOfNodesToUse: %s, nodeSelector: {example.org/pool: %s}%s}%s"
              .formatted(percent, workload.name(), share, more));
      workload.awaitCondition("Planned");
    }

    String node(int number) {
      return "/api/v1/nodes/" + workload.name() + "-" + number;
    }

    /** Adds new nodes, or removes the oldest ones. */
    void resize(int nodes) {
      while (next - first < nodes) {
        cluster.api.create(
            "/api/v1/nodes",
            "metadata: {name: %1$s-%2$s, labels: {example.org/pool: %1$s}}"
                .formatted(workload.name(), next++));
      }
      while (next - first > nodes) {
        cluster.api.delete(node(first++));
      }
    }

    /** Waits until the controller has seen the pool, and returns {@code status.scaling}. */
    Json seen(int nodes) {
      return workload
          .awaitStatus(status -> status.text("reason").contains(" of " + nodes + " eligible nodes"))
          .at("scaling");
    }
  }

  private void startController(String... options) {
    controllers.add(cluster.startController(options).awaitLead().process());
  }

  private void startOnPlayedClock() {
    startController("--interval=1s", "--test-clock-file=" + SCENE.path("clock"));
  }

  /** The pool changes just before the row's time, so that no earlier size is seen at that time. */
  private Json row(Cache cache, int second, int nodes) {
    cache.resize(nodes);
    Json scaling = cache.seen(nodes);
    clock.advance(Duration.between(clock.now(), START.plusSeconds(second)));
    return scaling;
  }

  private static String summary(Json scaling) {
    return (scaling.text("targetServers") + " " + scaling.text("stabilizationEnds")).strip();
  }

  @Test
  void aShrinkingPoolGivesOneJumpAfterTheWindow() {
    Cache cache = new Cache("shrinking", 10, 10);
    startOnPlayedClock();
    cache.follow(100, "", FIVE_MINUTES);

    assertThat(row(cache, 60, 9).toString())
        .isEqualTo("{\"message\":\"9 is within the tolerance\",\"targetServers\":10}");
    assertThat(summary(row(cache, 120, 8))).isEqualTo("8 2030-01-01T10:05:00Z");
    assertThat(summary(row(cache, 180, 7))).isEqualTo("7 2030-01-01T10:05:00Z");
    assertThat(summary(row(cache, 240, 7))).isEqualTo("7 2030-01-01T10:05:00Z");
    assertThat(cluster.plane.scales(cache.workload)).isEmpty();
    row(cache, 300, 7);

    assertThat(cluster.plane.scalesUntil(cache.workload.awaitReady(7), 7)).containsExactly(7);
    cache.workload.awaitStatus(status -> summary(status.at("scaling")).equals("7"));
  }

  /** With an interval of an hour, only events and the end of a window can cause a scale. */
  @Test
  void nodeEventsAndTheEndOfAWindowNeedNoInterval() {
    Cache cache = new Cache("events", 4, 4);
    startController(
        "--interval=1h", "--scale-up-stabilization=0s", "--scale-down-stabilization=3s");
    cache.follow(100, ", minServers: 3", "");

    cache.resize(5);
    cache.workload.awaitReady(5);
    String taint = "{'spec':{'taints':[{'key':'%s','effect':'%s'}]}}";
    cluster.api.patch(cache.node(4), taint.formatted("node.kubernetes.io/not-ready", "NoSchedule"));
    cluster.api.patch(cache.node(3), taint.formatted("karpenter.sh/disrupted", "NoSchedule"));
    cache.workload.awaitReady(4);
    cluster.api.patch(cache.node(3), taint.formatted("spot", "PreferNoSchedule"));
    cache.workload.awaitReady(5);
    cluster.api.patch(cache.node(0), "{'spec':{'unschedulable':true}}");
    cache.workload.awaitReady(4);
    cluster.api.patch(cache.node(1), "{'metadata':{'labels':{'example.org/pool':'another'}}}");
    cache.workload.awaitReady(3);
    cluster.api.delete(cache.node(2));
    cache.workload.awaitReady(0);
    cluster.api.patch(cache.node(0), "{'spec':{'unschedulable':false}}");

    assertThat(cluster.plane.scalesUntil(cache.workload.awaitReady(3), 3))
        .containsExactly(5, 4, 5, 4, 3, 0, 3);
  }
}
