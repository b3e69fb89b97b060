package io.productify.e2e.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import io.productify.client.Json;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Service;
import io.productify.swarm.docker.Task;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.api.parallel.ResourceLockTarget;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Services on a real swarm, with cAdvisor, Traefik, Prometheus and the optimizer. The tests run
 * side by side, each with its own services. Only those behind Traefik have load series.
 */
@Tag("swarm")
@ResourceLock(
    value = "daemon",
    mode = ResourceAccessMode.READ,
    target = ResourceLockTarget.CHILDREN)
class ServicesTest {

  private static final String LOADED = "--limit-cpu 0.2 -p mode=host,target=80 +enable=true ";
  private static final int DAY_SECONDS = 36;
  private static final int NIGHT_SECONDS = 30;
  private static final Scene SCENE = new Scene(Parts.fromSystemProperties(), "swarm-services");

  private static Swarm swarm;
  private static Heat heat;
  private static SocketProxy socket;
  private static Daemon daemon;

  @BeforeAll
  static void start() throws IOException {
    swarm = new Swarm(SCENE, 1);
    swarm.traefik("-e TRAEFIK_PROVIDERS_SWARM_REFRESHSECONDS=1");
    String traefik = swarm.address(1) + ":8082";
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "OPTIMIZER_PROMETHEUS_URL",
                swarm.prometheus(traefik),
                "OPTIMIZER_DAY_SECONDS",
                "" + DAY_SECONDS,
                "OPTIMIZER_TRAINING_WINDOW_MINUTES",
                "5"));
    new YAMLMapper()
            .readTree(SCENE.parts().home().resolve("deploy/swarm/swarmctl.yml").toFile())
            .at("/services/optimizer/environment")
            .properties()
            .stream()
            .filter(shipped -> shipped.getKey().matches("OPTIMIZER_(SERIES|APP)_.*"))
            .forEach(shipped -> settings.put(shipped.getKey(), shipped.getValue().asText()));
    heat = SCENE.own(new Heat(swarm, "default"));
    socket = SCENE.own(new SocketProxy(swarm.host(1)));
    daemon =
        new Daemon(
            swarm,
            swarm.optimizer(settings),
            Map.of("default", heat.entry(1)),
            "--docker %s --traefik http://%s/metrics".formatted(socket.host(), traefik));
  }

  @AfterAll
  static void end() {
    SCENE.close();
  }

  private static Load load(String service) {
    return SCENE.own(new Load(() -> swarm.replicas(service), "/work", () -> 8));
  }

  private static List<String> tasks(String service) {
    Cluster cluster = swarm.cluster();
    return cluster
        .tasksOf(cluster.requireService(service))
        .filter(Task::serves)
        .map(Task::id)
        .toList();
  }

  private static void update(String arguments) {
    swarm.docker("service update -d --no-resolve-image " + arguments);
  }

  @Test
  void theRoomForADeployOutlastsTheUpdateOfAnIdleService() {
    swarm.create(
        "released",
        "--replicas 2 --update-monitor 1s "
            + LOADED
            + "+policy=quick +min_replicas=2 +max_replicas=3");
    daemon.settle("released", 2);

    daemon.run(0, "prepare-deploy released --hold=1h");
    List<String> old = tasks("released");
    assertThat(old).hasSize(3);
    update("--force released");
    Await.until(
        "three new replicas",
        () -> tasks("released").stream().filter(task -> !old.contains(task)).count() == 3);
    daemon.awaitWhy("released", "prepare-deploy keeps 3 replicas");

    update("--label-rm swarmctl.deploy_room released");
    swarm.awaitRunning("released", 2);
  }

  @Test
  void onlyAServiceWithTheLabelIsScaledAndTheDoctorSaysWhy() {
    swarm.create("ignored", "+min_replicas=2 --container-label swarmctl.enable=true");
    swarm.create(
        "labelled",
        "+enable=true +min_replicas=2 +service_level=high +engine=oracle +scale_up_cpu_avg=sixty");
    swarm.create("mistyped", "--replicas 2 +enable=true +policy=single +max_replicas=5O");
    daemon.settle("mistyped", 2);
    assertThat(swarm.service("mistyped").replicas())
        .as("above the maximum of its template")
        .isEqualTo(2);
    daemon.settle("labelled", 2);

    assertThat(swarm.service("ignored").previous().has("Name")).as("it was ever changed").isFalse();
    assertThat(daemon.process.log().lines())
        .filteredOn(line -> line.contains("the label is ignored"))
        .hasSize(2);
    assertThat(daemon.run(1, "doctor ignored")).contains("deploy.labels");
    Await.until(
        "measured replicas",
        () -> {
          ChildProcess doctor = swarm.start(daemon.optimizer, "doctor labelled");
          int code = doctor.awaitExit().orElseThrow();
          String said = doctor.log().tail(100);
          if (!said.contains("2 of 2 replicas are measured")) {
            return false;
          }
          assertThat(code).as(said).isZero();
          assertThat(said)
              .contains("no CPU limit", "no requests for labelled", "swarmctl.engine is ignored");
          return true;
        });
  }

  /** Eight requests a second take 0.16 CPUs: 80 % of one replica. */
  @Test
  void loadAddsReplicasWithinThreeCyclesAndItsEndRemovesThem() {
    swarm.create(
        "busy", LOADED + "+policy=quick +max_replicas=3 +scale_up_cpu_avg=20 +scale_down_cpu=10");
    daemon.until(
        "busy",
        row -> row.number("signals/measured") == 1 && row.text("why").contains("lowest count"));
    Load load = load("busy");

    assertThat(daemon.until("busy", row -> row.number("count") > 1))
        .filteredOn(row -> row.number("signals/average_cpu") > 20)
        .extracting(Json::toString)
        .satisfies(rows -> assertThat(Set.copyOf(rows)).hasSizeLessThanOrEqualTo(3));
    daemon.process.awaitLine(0, "busy: 1 -> [23]: .*(cpu|throttle)");
    assertThat(
            daemon
                .awaitDecision("busy", decision -> decision.text("outcome/result").equals("done"))
                .number("outcome/after"))
        .isPositive();
    load.close();

    swarm.awaitRunning("busy", 1);
    daemon.awaitWhy("busy", "lowest count");
  }

  @Test
  void aPauseOfScaleUpsAndThenOneOfScaleDownsKeepTheCountUntilTheyEnd() {
    swarm.create(
        "frozen",
        LOADED
            + "+policy=quick +max_replicas=2 +scale_up_cpu_avg=20 +scale_down_cpu=10 +pause_scale_up=2999-01-01");
    Load load = load("frozen");
    daemon.until(
        "frozen",
        row ->
            row.text("why")
                .matches(".*Scale-up is paused, and its end is mistyped.*reactive: \\+1.*"));
    daemon.optimizer.pauseAfterATypo("frozen", "up");
    update(
        "--label-add swarmctl.pause_scale_up=2020-01-01T00:00:00Z --label-add swarmctl.pause_scale_down=true frozen");
    daemon.until(
        "frozen",
        row -> row.text("why").matches(".*Scaling is paused until 2998.*reactive: \\+1.*"));
    assertThat(daemon.cycles("frozen", 2)).allMatch(row -> row.number("count") == 1);

    daemon.optimizer.order("resume", "frozen");
    swarm.awaitRunning("frozen", 2);
    load.close();
    daemon.until(
        "frozen", row -> row.text("why").matches(".*Scale-down is paused.*reactive: -1.*"));
    assertThat(daemon.cycles("frozen", 2)).allMatch(row -> row.number("count") == 2);

    update("--label-rm swarmctl.pause_scale_down frozen");
    swarm.awaitRunning("frozen", 1);
  }

  @Test
  void aChangedLabelActsAndAScaleChangesNothingButTheCount() {
    swarm.create(
        "tuned",
        "+enable=true --sysctl net.core.somaxconn=77 --ulimit nofile=512:1024 --cap-add NET_ADMIN"
            + " --limit-pids 99 --placement-pref spread=node.labels.zone");
    daemon.settle("tuned", 1);
    List<String> before = tasks("tuned");

    update("--label-add swarmctl.min_replicas=3 tuned");
    // One cycle may have begun before the change, and may be shown twice on a slow machine.
    assertThat(Set.copyOf(daemon.until("tuned", row -> row.number("count") == 3)))
        .hasSizeLessThanOrEqualTo(3);
    swarm.awaitRunning("tuned", 3);

    Service scaled = swarm.service("tuned");
    assertThat(scaled.spec().toString())
        .contains("somaxconn", "nofile", "NET_ADMIN", "Pids", "zone")
        .isEqualTo(scaled.previous().toString().replace("\"Replicas\":1", "\"Replicas\":3"));
    assertThat(tasks("tuned")).containsAll(before);
  }

  @ParameterizedTest
  @CsvSource({
    "rolling, --update-delay 1h --env-add NEW=1, updating",
    "paused, --update-monitor 1h --update-delay 1h --env-add BROKEN=1, paused",
    "ghost, --reserve-memory 5000G, docker service rollback"
  })
  void anUnfinishedUpdateIsLeftAloneAndKeepsItsRollback(String name, String change, String why) {
    swarm.create(name, "+enable=true --replicas 3 --restart-delay 1h");
    daemon.settle(name, 3);

    update("--label-add swarmctl.min_replicas=5 " + change + " " + name);
    daemon.awaitWhy(name, why);

    // On a busy machine, a cycle may give the optimizer's delay as its reason.
    AtomicInteger held = new AtomicInteger();
    assertThat(
            daemon.until(
                name,
                row ->
                    row.text("why").startsWith("active_deployment") && held.incrementAndGet() >= 3))
        .allMatch(row -> !row.is("decided") && row.number("running") >= 2);
    daemon.awaitDecision(name, row -> row.text("reason").startsWith("hold: active_deployment"));
    assertThat(swarm.service(name).replicas()).isEqualTo(3);
    assertThat(swarm.service(name).previous().toString()).doesNotContain("min_replicas");
    swarm.docker("service rm " + name);
  }

  @Test
  void aDeployKeepsTheCountWithAChangedFileAndWithTheSameOne() {
    deploy(1);
    daemon.settle("stack_web", 1);
    swarm.docker("service scale -d stack_web=6");
    daemon.settle("stack_web", 6);

    for (int deploys = 0; deploys < 2; deploys++) {
      int mark = daemon.process.log().mark();
      deploy(2);
      // The first decision after the update restores it: any other would adopt the count of 1.
      daemon.process.awaitLine(mark, "stack_web: 1 -> 6: .*a deploy reset the count");
      daemon.settle("stack_web", 6);
    }
    swarm.docker("service rm stack_web");
  }

  private static void deploy(int version) {
    Path file =
        SCENE.write(
            "stack.yml",
            """
            version: "3.8"
            services:
              web:
                image: shop
                environment: {VERSION: %d}
                networks: [bridge]
                deploy: {labels: [swarmctl.enable=true], update_config: {monitor: 1s}}
            networks: {bridge: {external: true}}
            """
                .formatted(version));
    swarm.docker("stack deploy --resolve-image never -c " + file + " stack");
  }

  @Test
  void aChangeByHandIsAdoptedUnlessTheLoadNeedsTheReplicas() {
    swarm.create(
        "manual",
        LOADED
            + "--replicas 3 +max_replicas=5 +scale_up_cpu_avg=10 +scale_down_cpu=5"
            + " +warm_up_seconds=3600");
    daemon.settle("manual", 3);
    for (int count : new int[] {5, 3}) {
      swarm.docker("service scale -d manual=" + count);
      daemon.awaitDecision(
          "manual", decision -> decision.text("reason").contains("to " + count + ": adopted"));
      daemon.settle("manual", count);
    }
    // Until now the start of a replica must not count as load.
    update("--label-rm swarmctl.warm_up_seconds manual");
    Load load = load("manual");
    daemon.settle("manual", 5);

    swarm.docker("service scale -d manual=3");
    swarm.awaitRunning("manual", 5);
    load.close();
    swarm.docker("service rm manual");
  }

  @Test
  void aShareOfTheNodesGoesToZeroAndBack() {
    swarm.create(
        "cache", "+enable=true +engine=node-share +node_percentage=67 +node_meta=first=true");
    swarm.awaitRunning("cache", 2);

    update("--label-add swarmctl.node_min_servers=3 cache");
    swarm.awaitRunning("cache", 0);
    update("--label-rm swarmctl.node_min_servers cache");
    swarm.awaitRunning("cache", 2);
    swarm.docker("service rm cache");
  }

  @Test
  void aMistakeOrdersNoMachine() {
    swarm.docker(
        "service create -d --no-resolve-image --name image --restart-delay 1h --label swarmctl.enable=true shpo");
    swarm.create("plugin", "+enable=true --mount type=volume,dst=/data,volume-driver=missing");
    swarm.create("constraint", "+enable=true --constraint node.labels.zoen==a");
    daemon.awaitWhy("plugin", "missing plugin");
    daemon.awaitWhy("constraint", "constraints not satisfied");
    daemon.until("image", row -> row.number("signals/failed") > 0);

    for (String service : List.of("image", "plugin", "constraint")) {
      assertThat(daemon.cycles(service, 3))
          .allMatch(row -> row.number("signals/queued") == 0 && row.number("count") == 1);
    }
    assertThat(heat.orders).hasValue(0);
  }

  @Test
  void idleReplicasThatFindNoRoomAreGivenUp() {
    swarm.create(
        "crowded",
        "--replicas 5 --replicas-max-per-node 1 +enable=true +max_replicas=5 +pending_idle_seconds=3 +pool=none");
    swarm.await(
        "three replicas", cluster -> cluster.running(cluster.requireService("crowded")) == 3);
    List<String> running = tasks("crowded");

    swarm.awaitRunning("crowded", 3);
    assertThat(tasks("crowded")).containsExactlyInAnyOrderElementsOf(running);
  }

  /**
   * Days of 36 s. The night needs one replica, and 6 s of each day need four. On a busy machine a
   * replica takes ten seconds to join its network, and a stall may spoil a day.
   */
  @Test
  @Tag("nightly")
  void fromTheThirdMorningOnTheReplicasRunBeforeTheLoadComes() {
    swarm.create(
        "daily",
        """
        --network web --endpoint-mode dnsrr --label traefik.enable=true --label traefik.http.routers.daily.rule=PathPrefix(`/`)
        --label traefik.http.services.daily.loadbalancer.server.port=80 +enable=true +service_level=99.9 +max_replicas=4
         +requests_per_second_per_replica=20 +startup_delay=14 +max_scale_down=10 +plan_lookahead_seconds=20
         +scale_up_response_ms=60000 +scale_down_response_ms=50000
        """);
    AtomicInteger rate = new AtomicInteger(10);
    Load load = SCENE.own(new Load(() -> List.of("http://" + swarm.address(1)), "/", rate::get));
    daemon.until(
        "daily", row -> row.text("why").contains("learning") && row.has("signals/response_ms"));
    long start = System.nanoTime();
    List<Integer> counts = new ArrayList<>();
    boolean ahead = false;
    for (int second = NIGHT_SECONDS; !ahead && second < 8 * DAY_SECONDS; second++) {
      long due = start + Duration.ofSeconds(second - NIGHT_SECONDS).toNanos();
      Await.until("the next second", () -> System.nanoTime() >= due);
      counts.add(Census.processes("daily"));
      // Fewer ran at night, and all run now that the load begins.
      ahead =
          second % DAY_SECONDS == 0
              && second >= 3 * DAY_SECONDS
              && counts.get(counts.size() - 1) >= 4
              && Collections.min(counts.subList(counts.size() - NIGHT_SECONDS, counts.size())) < 4;
      rate.set(second % DAY_SECONDS < 6 ? 70 : 10);
    }
    load.close();
    swarm.docker("service rm daily");

    assertThat(ahead).as("replicas of each second: %s", counts).isTrue();
  }

  @Test
  @ResourceLock("daemon")
  void nothingFallsAndTheLoopGoesOnWhileItsPartsFail() {
    swarm.create("kept", "+enable=true +min_replicas=3");
    daemon.process.awaitLine(0, "kept: 1 -> 3");
    daemon.process.kill();
    update("--label-rm swarmctl.min_replicas --replicas 1 kept");
    daemon.restart();
    daemon.settle("kept", 3);

    int mark = daemon.process.log().mark();
    daemon.optimizer.kill();
    try {
      update("--label-add swarmctl.max_replicas=2 kept");
      daemon.process.awaitLine(mark, "not scaled: the optimizer");
      assertThat(swarm.service("kept").replicas()).isEqualTo(3);
      socket.broken = true;
    } finally {
      daemon.optimizer.restart();
    }
    daemon.process.awaitLine(0, "all counts stay: Docker ");
    assertThat(swarm.service("kept").replicas()).isEqualTo(3);

    socket.broken = false;
    swarm.awaitRunning("kept", 2);
  }
}
