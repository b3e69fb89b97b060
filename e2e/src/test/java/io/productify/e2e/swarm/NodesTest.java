package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.e2e.parts.Http;
import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.PlayedClock;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.swarm.docker.Service;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;

/**
 * Machines that come and go on a real swarm. The tests run side by side, each with a pool of its
 * own; those that move replicas take turns. The optimizer's clock begins at 07:10, and a test can
 * move it ahead.
 */
@Tag("swarm")
@ResourceLock(
    value = "heartbeat",
    mode = ResourceAccessMode.READ,
    target = ResourceLockTarget.CHILDREN)
class NodesTest {

  private static final String FIRST_NODES = "--constraint engine.labels.first==true ";
  private static final Duration STEP = Duration.ofMinutes(2);
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "swarm-nodes");
  private static final Object MOVING = new Object();

  private static Swarm swarm;
  private static PlayedClock clock;
  private static Heat usual;
  private static Heat gpu;
  private static Heat books;
  private static Daemon daemon;

  @BeforeAll
  static void start() throws IOException {
    swarm = new Swarm(SCENE, 2);
    swarm.traefik("-e TRAEFIK_SERVERSTRANSPORT_FORWARDINGTIMEOUTS_DIALTIMEOUT=2s");
    clock = new PlayedClock(SCENE, Instant.parse("2026-01-14T07:30:00Z"));
    Map<String, String> settings = new HashMap<>(clock.settings(STEP));
    settings.put("OPTIMIZER_HOSTS_SCALE_IN_AFTER_OUT_SECONDS", "0");
    settings.put("OPTIMIZER_HOSTS_SCALE_IN_COOLDOWN_SECONDS", "0");
    OptimizerService optimizer = swarm.optimizer(settings);
    clock.advance(Duration.ofDays(1).minusMinutes(20));
    ScheduledExecutorService ticks = Executors.newSingleThreadScheduledExecutor();
    var _ =
        ticks.scheduleAtFixedRate(
            () -> clock.advance(Duration.ofSeconds(1)), 0, 1, TimeUnit.SECONDS);
    SCENE.own(ticks::shutdown);
    usual = SCENE.own(new Heat(swarm, "default"));
    gpu = SCENE.own(new Heat(swarm, "gpu"));
    books = SCENE.own(new Heat(swarm, "books"));
    daemon =
        new Daemon(
            swarm,
            optimizer,
            Map.of("default", usual.entry(1), "gpu", gpu.entry(30), "books", books.entry(600)),
            "--dead-cycles 3");
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  /** One test kills the daemon, in its turn. */
  private static Json aodh() {
    synchronized (MOVING) {
      return daemon.hook(
          "/scale-in-request?pool=gpu",
          Map.of("alarm_name", "cpu_low", "previous", "ok", "current", "alarm"));
    }
  }

  private static Json preTerminate(String node) {
    // A replica that has just started is measured a cycle later, and a busy optimizer may be late.
    AtomicReference<Json> answer = new AtomicReference<>(Json.parse(""));
    swarm.await(
        "an answer",
        cluster -> {
          answer.set(daemon.hook("/hooks/pre-terminate", Map.of("node_name", node)));
          return Stream.of("is not known", "does not respond")
              .noneMatch(String.valueOf(answer.get())::contains);
        });
    return Objects.requireNonNull(answer.get());
  }

  private static void awaitNoMove() {
    swarm.await(
        "the move ends",
        cluster ->
            cluster.nodes().stream().allMatch(node -> node.label("swarmctl.move").isEmpty()));
  }

  private static List<Integer> spread(String name, Cluster cluster) {
    Service service = cluster.requireService(name);
    return cluster.nodesFor(service).stream().map(node -> cluster.count(service, node)).toList();
  }

  @Test
  void aPoolGrowsWhenReplicasWaitAndShrinksAfterADrain() throws IOException {
    String oldest = gpu.deliver();
    swarm.create(
        "render",
        "--constraint node.labels.pool==gpu --replicas-max-per-node 3 +engine=reactive +max_replicas=5");
    swarm.awaitRunning("render", 1);
    gpu.group.update(ScalingGroup.shippedPolicy());
    synchronized (MOVING) {
      swarm.docker(
          "service update -d --label-add swarmctl.enable=true --label-add swarmctl.min_replicas=5 render");
      Json outcome =
          daemon.awaitDecision("render", decision -> decision.has("outcome")).at("outcome");
      assertThat(outcome.toString()).contains("partial", "\"asked\":5", "\"after\":3");
      daemon.until("render", row -> gpu.orders.get() > 0);

      assertThat(usual.orders).hasValue(0);
      assertThat(aodh().text("reason")).contains("waits for room");

      gpu.deliver();
      swarm.awaitRunning("render", 5);

      assertThat(gpu.removals).isEmpty();
    }

    swarm.docker(
        "service update -d --label-rm swarmctl.min_replicas --label-add swarmctl.max_replicas=2 render");
    swarm.await("two replicas", cluster -> Census.processes("render") == 2);
    synchronized (MOVING) {
      Census.during(
          swarm, Map.of("render", 2), () -> swarm.await("a yes", cluster -> aodh().is("approved")));
      swarm.docker("node rm -f " + oldest);
    }

    swarm.docker("service rm render");
    assertThat(aodh().text("reason")).contains("minimum node count");
    assertThat(gpu.removals).as("replicas on each removed machine").containsExactly(0L);
  }

  @Test
  void aDrainNeverLosesAReplicaEvenIfTheDaemonIsKilledAndIsRefusedWithoutRoom() {
    swarm.create("six", FIRST_NODES + "--replicas 6 +enable=true +engine=reactive +max_replicas=6");
    swarm.create("single", FIRST_NODES + "--constraint node.role==worker");
    swarm.create("everywhere", FIRST_NODES + "--replicas 3 --replicas-max-per-node 1");
    swarm.awaitRunning("everywhere", 3);
    synchronized (MOVING) {
      Census.during(
          swarm,
          Map.of("six", 6, "single", 1),
          () -> {
            String node = swarm.docker("service ps --format {{.Node}} single");
            Json before = swarm.cluster().requireNode(node).spec();
            assertThat(preTerminate(node).toString())
                .contains("reject", "room for a replica of everywhere");
            swarm.docker("service rm everywhere");
            assertThat(daemon.run(0, "drain --dry-run " + node))
                .contains("six 6 -> 8 -> 6", "single 1 -> 2 -> 1");
            assertThat(swarm.cluster().requireNode(node).spec()).isEqualTo(before);

            killAmidADrainOf(node);
            assertThat(swarm.cluster().requireNode(node).availability()).isIn("active", "drain");
            Map.of("six", 6, "single", 1).forEach(swarm::awaitRunning);

            String holder =
                swarm.docker("service ps -f desired-state=running --format {{.Node}} single");
            swarm.docker("node update --availability active " + node);
            runUnit(holder, "pre-terminate");
            Cluster after = swarm.cluster();
            assertThat(after.tasksOn(after.requireNode(holder))).isEmpty();
            runUnit(holder, "post-start");
            assertThat(swarm.cluster().requireNode(holder).takesTasks()).isTrue();
          });
    }
    swarm.docker("service rm six single");
  }

  /** Runs what the shutdown unit of a worker runs. */
  private static void runUnit(String node, String command) {
    ChildProcess unit =
        SCENE.start(
            "shutdown",
            List.of(
                SCENE.parts().home().resolve("deploy/swarm/swarmctl-worker").toString(), command),
            Map.of(
                "DOCKER_HOST",
                swarm.host(Integer.parseInt(node.substring("node".length()))),
                "HOOK_URL",
                swarm.daemon(),
                "HOOK_SECRET",
                Daemon.SECRET));
    assertThat(unit.awaitExit()).as(unit.log().tail(5)).hasValue(0);
  }

  /** Traefik polls every 15 s, as it does by default, and so does swarmctl wait by default. */
  @Test
  @Tag("nightly")
  void aServiceOfOneReplicaIsDrainedUnderRequestsAndNoneFails() {
    String node = "node" + swarm.add("lifecycle=ephemeral");
    swarm.docker("node update --label-add edge=true " + node);
    swarm.create(
        "edge",
        """
        --network web --endpoint-mode dnsrr --constraint node.labels.edge==true -e GRACEFUL=1 --label traefik.enable=true
        --label traefik.http.routers.edge.rule=PathPrefix(`/`) --label traefik.http.routers.edge.middlewares=again
        --label traefik.http.middlewares.again.retry.attempts=3 --label traefik.http.services.edge.loadbalancer.server.port=80
        """);
    swarm.awaitRunning("edge", 1);
    swarm.docker("node update --label-add edge=true node1");
    String url = "http://" + swarm.address(1);
    Await.until("an answer through Traefik", () -> Http.answers(url));

    List<Integer> statuses = new ArrayList<>();
    synchronized (MOVING) {
      // After a stall of this machine, the daemon would take the move for abandoned.
      daemon.process.signal("STOP");
      try {
        ChildProcess drain = swarm.start(daemon.optimizer, "drain " + node);
        while (drain.awaitExit(Duration.ofMillis(200)).isEmpty()) {
          statuses.add(status(url));
        }
        assertThat(drain.awaitExit()).as(drain.log().tail(5)).hasValue(0);
      } finally {
        daemon.process.signal("CONT");
      }
    }
    // The last change reaches Traefik with its next refresh.
    Instant refreshed = Instant.now().plusSeconds(17);
    swarm.await(
        "Traefik's refresh",
        cluster ->
            statuses.add(status(url)) && statuses.size() > 50 && Instant.now().isAfter(refreshed));

    assertThat(statuses).containsOnly(200);
    assertThat(swarm.docker("service ps -f desired-state=running --format {{.Node}} edge"))
        .isEqualTo("node1");
    assertThat(daemon.decisions("nodes").map(row -> row.text("reason")))
        .contains("drain: done: edge 1 -> 2 -> 1");
    swarm.docker("service rm edge");
  }

  /** Swarm then starts it again, and shows why. */
  @Test
  void aCadvisorThatCannotReadDockerEnds() {
    String alone =
        "mount -t tmpfs tmpfs /run && exec " + SCENE.parts().home().resolve("e2e/.parts/cadvisor");
    ChildProcess cadvisor =
        SCENE.start(
            "cadvisor", List.of("unshare", "--net", "--mount", "sh", "-c", alone), Map.of());

    assertThat(cadvisor.awaitExit()).hasValue(1);
    assertThat(cadvisor.log().tail(1)).contains("check -docker and -containerd");
  }

  private static int status(String url) {
    try {
      HttpURLConnection request = io.productify.client.Http.open(URI.create(url), Await.LIMIT);
      return request.getResponseCode();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void killAmidADrainOf(String node) {
    // This drain cannot end before the kill.
    daemon.restartWith("--settle 3600");
    daemon.cycles("six", 3);
    new Thread(new FutureTask<>(() -> preTerminate(node))).start();
    Await.until("additional replicas", () -> swarm.service("six").replicas() == 8);
    daemon.restart();
    daemon.process.awaitLine(0, "an abandoned move was");
  }

  @Test
  void aNodeThatJoinsGetsItsShare() {
    synchronized (MOVING) {
      swarm.create(
          "spread",
          "--replicas 6 +rebalance=true --constraint node.role==worker"
              + " --constraint engine.labels.lifecycle!=ephemeral");
      AtomicInteger number = new AtomicInteger();
      Census.during(
          swarm,
          Map.of("spread", 6),
          () -> {
            assertThat(spread("spread", swarm.cluster())).containsExactly(3, 3);
            number.set(swarm.add("lifecycle=lasting"));
            swarm.await(
                "an even spread", cluster -> spread("spread", cluster).equals(List.of(2, 2, 2)));
            awaitNoMove();
          });
      assertThat(daemon.run(0, "rebalance spread")).contains("nothing to move");
      swarm.docker("service rm spread");
      swarm.docker("node update --availability drain node" + number.get());
    }
  }

  @Test
  @ResourceLock("heartbeat")
  void aNodeThatDiesStaysUnlessItIsEphemeral() {
    swarm.create("witness", "+enable=true +engine=reactive --constraint node.role==manager");
    List<String> dead = swarm.addDead("lifecycle=lasting", "lifecycle=ephemeral");
    swarm.await("the lasting node is down", cluster -> !cluster.requireNode(dead.get(0)).isReady());
    swarm.await(
        "the ephemeral node is removed",
        cluster -> cluster.nodes().stream().noneMatch(node -> node.name().equals(dead.get(1))));

    daemon.cycles("witness", 6);
    assertThat(swarm.cluster().nodes()).extracting(Node::name).contains(dead.get(0));
    swarm.docker("service rm witness");
  }

  /**
   * The recorded shop opens at 08:00 with 700 requests/s. A machine holds five replicas, and takes
   * ten minutes to start.
   */
  @Test
  @Tag("nightly")
  void aDailyLoadFindsItsMachineThere() {
    books.deliver();
    swarm.create(
        "books",
        "--constraint engine.labels.pool==books --replicas 2 --replicas-max-per-node 5 +enable=true +app=bookshop"
            + " +service_level=99.9 +requests_per_second_per_replica=100 +node_startup_seconds=600");
    daemon.settle("books", 2);
    Instant opening = Instant.parse("2026-01-15T08:00:00Z");

    // A cycle more in each step, because the order follows its decision.
    playUntil(() -> {
      daemon.cycles("books", 1);
      return books.orders.get() > 0 || clock.now().isAfter(opening);
    });
    Instant there = clock.now().plusSeconds(600);
    assertThat(there).isBetween(opening.minusSeconds(1200), opening.minus(STEP));
    playUntil(() -> !clock.now().isBefore(there));
    books.deliver();
    playUntil(() -> clock.now().isAfter(opening.minus(STEP)));

    assertThat(swarm.service("books").replicas()).isGreaterThanOrEqualTo(7);
    swarm.await("seven replicas", cluster -> cluster.running(cluster.requireService("books")) >= 7);
    assertThat(books.orders).hasValue(1);
    swarm.docker("service rm books");
  }

  /** Moves the clock by a step whenever a decision was made at its time. */
  private static void playUntil(BooleanSupplier done) {
    while (!done.getAsBoolean()) {
      clock.advance(STEP);
      Instant moved = clock.now();
      daemon.awaitDecision(
          "books", decision -> !Instant.parse(decision.text("time")).isBefore(moved));
    }
  }
}
