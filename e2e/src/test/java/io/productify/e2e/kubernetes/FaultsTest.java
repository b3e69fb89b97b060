package io.productify.e2e.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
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

/** Controller and optimizer are killed and stopped. Each test has controllers of its own. */
@Tag("kubernetes")
@Execution(ExecutionMode.SAME_THREAD)
class FaultsTest {

  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/productify/leases/productify-controller";
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "kubernetes-faults");

  private static Installation cluster;

  private final List<ChildProcess> controllers = new ArrayList<>();

  @BeforeAll
  static void start() {
    cluster =
        new Installation(
            SCENE, Duration.ofSeconds(1), Map.of("OPTIMIZER_TRAINING_WINDOW_MINUTES", "5"));
  }

  @AfterEach
  void stopControllers() {
    controllers.forEach(ChildProcess::close);
    letTheLeaseRunOut();
  }

  private static void letTheLeaseRunOut() {
    cluster.api.patch(LEASE, "{'spec':{'renewTime':'2020-01-01T00:00:00.000000Z'}}");
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private Installation.Controller startController(String... options) {
    Installation.Controller controller = cluster.startController(options);
    controllers.add(controller.process());
    return controller;
  }

  /** Returns a workload that its load has taken from one pod to its highest count, four. */
  private static Workload busy(String name) {
    Workload busy = cluster.deployment(name).create(1, 0);
    cluster.mesh.load(busy, time -> 38);
    return busy.autoscale(
            "maxReplicas: 4, load: {name: 'istio:%s', serviceLevel: 99.9, parameters: {requests_per_second_per_replica: 10, max_scale_down: 0}}"
                .formatted(name))
        .awaitReady(4);
  }

  @Test
  void aKilledLeaderIsReplacedAndNoCountFalls() {
    cluster.api.create("/api/v1/nodes", "metadata: {name: spare}");
    Installation.Controller leader = startController("--interval=1s").awaitLead();
    Installation.Controller standby = startController("--interval=1s");
    standby.process().awaitLine(0, "the leader is");
    Workload busy = busy("led");
    busy.awaitStatus(status -> status.number("desiredReplicas") == 4);
    Workload share =
        cluster
            .deployment("share")
            .create(2, 0)
            .autoscale("nodeShare: {percentageOfNodesToUse: 100}");
    share.awaitCondition("Planned");
    cluster.api.delete("/api/v1/nodes/spare");
    Json held = share.awaitStatus(status -> status.has("scaling/stabilizationEnds")).at("scaling");
    Workload off =
        cluster
            .deployment("stopped")
            .create(1, 0)
            .autoscale("static: {numServers: 0}")
            .awaitReady(0);
    assertThat(standby.reconciles()).isZero();

    // The end of a window is rounded to seconds, and that of the new leader must differ.
    Instant later = Instant.now().plusSeconds(1);
    Await.until("a later second", () -> Instant.now().isAfter(later));
    leader.process().kill();
    busy.scale(1);
    cluster.api.patch(off.resource(), "{'spec':{'static':{'numServers':2}}}");
    letTheLeaseRunOut();
    standby.awaitLead();

    assertThat(busy.awaitEvent("Restored")).startsWith("Normal 1 -> 4");
    assertThat(cluster.plane.scales(busy)).isSorted();
    assertThat(
            share
                .awaitStatus(status -> !status.at("scaling").equals(held))
                .has("scaling/stabilizationEnds"))
        .isTrue();
    assertThat(cluster.plane.scales(share)).isEmpty();
    off.awaitReady(2);
  }

  @Test
  void whileTheOptimizerIsAwayEveryCountIsHeldRestoredAndRaisedToItsMinimum() {
    startController("--interval=1s").awaitLead();
    Workload busy = busy("held");
    Workload fixed =
        cluster.deployment("fixed").create(1, 0).autoscale("static: {numServers: 3}").awaitReady(3);

    cluster.optimizer.kill();
    try {
      assertThat(busy.awaitEvent("OptimizerUnavailable"))
          .startsWith("Warning the optimizer at")
          .contains("does not respond");
      cluster.api.patch(fixed.resource(), "{'spec':{'static':{'numServers':1}}}");
      fixed.awaitCondition("OptimizerUnavailable");
      busy.scale(1);
      busy.awaitReady(4);
      cluster.api.patch(busy.resource(), "{'spec':{'minReplicas':5,'maxReplicas':5}}");
      busy.awaitReady(5);
      assertThat(fixed.replicas()).isEqualTo(3);
    } finally {
      cluster.optimizer.restart();
    }

    fixed.awaitReady(1);
    busy.awaitCondition("Planned");
    assertThat(cluster.plane.scalesUntil(busy, 5)).isSorted().endsWith(4, 5);
  }

  /** The optimizer stands still between the controller's read and its write. */
  @Test
  void aWriteDoesNotOverwriteWhatHappenedSinceItsRead() {
    Installation.Controller controller = startController("--interval=1h").awaitLead();
    Workload raced = cluster.deployment("raced").create(2, 0).awaitReady(2);
    cluster.optimizer.process().signal("STOP");
    try {
      raced.autoscale("static: {numServers: 5}");
      controller
          .process()
          .awaitReady("it read the workload", () -> !requests(raced, "get").isEmpty());
      raced.scale(0);
    } finally {
      cluster.optimizer.process().signal("CONT");
    }

    raced.awaitCondition("ScaledToZero");
    assertThat(raced.replicas()).isZero();
    Await.until("the record of the write", () -> !requests(raced, "patch").isEmpty());
    assertThat(requests(raced, "patch"))
        .extracting(request -> request.number("responseStatus/code"))
        .containsExactly(409L);
  }

  private static List<Json> requests(Workload workload, String verb) {
    return cluster.plane.audit().stream()
        .filter(one ->
            one.text("verb").equals(verb)
                && one.text("requestURI").startsWith(workload.path() + "/scale"))
        .toList();
  }

  @Test
  void aLeaderThatIsStoppedSaysSoAndGivesUpItsLease() {
    ChildProcess leader = startController().awaitLead().process();
    Workload left = cluster.deployment("left").create(1, 0).autoscale("static: {numServers: 1}");
    left.awaitCondition("Planned");

    leader.signal("TERM");
    leader.awaitExit();

    assertThat(left.awaitCondition("ControllerStopped")).contains("the count stays");

    assertThat(cluster.api.get(LEASE).number("spec/leaseDurationSeconds")).isEqualTo(1);
  }

  @Test
  void aLeaderThatHasLostItsLeaseEnds() {
    Installation.Controller controller = startController().awaitLead();

    cluster.api.patch(LEASE, "{'spec':{'holderIdentity':'another'}}");

    assertThat(controller.process().awaitExit()).hasValue(1);
    assertThat(controller.process().log().tail(5)).contains("all counts stay");
  }
}
