package io.productify.e2e.swarm;

import io.productify.e2e.parts.OptimizerService;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.process.ChildProcess;
import io.productify.e2e.process.FreePorts;
import io.productify.e2e.process.Launch;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.EngineApi;
import io.productify.swarm.docker.Service;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A swarm of real Docker engines with cAdvisor; node 1 is its manager. It ends with its scene.
 * Thread-safe.
 */
public final class Swarm {

  static final String TOKEN = "a-token-for-the-swarm";

  /** The daemon is told the cAdvisors of so many nodes; those that are not there stay silent. */
  private static final int MAX_NODES = 9;

  /** So rare that a busy machine loses no node. */
  private static final String HEARTBEAT = "1h";

  final Scene scene;
  private final int network;
  private final Path sockets;
  private final ChildProcess networkSwitch;
  private final Map<Integer, ChildProcess> machines = new ConcurrentHashMap<>();
  private final AtomicInteger numbers = new AtomicInteger();
  private final Docker manager;
  private final int port = FreePorts.next();

  /**
   * Starts three nodes with the engine label {@code first=true}. Swarms that run side by side need
   * different networks.
   */
  public Swarm(Scene scene, int network) throws IOException {
    this.scene = scene;
    this.network = network;
    // The path of a socket must be short.
    sockets = Files.createTempDirectory("swarm");
    scene.own(() -> run(List.of("rm", "-r", sockets.toString())));
    networkSwitch = scene.start("switch", machine("switch " + network), Map.of());
    networkSwitch.awaitLine(0, "^ready$");
    manager = new EngineApi(host(1), Await.LIMIT);
    IntStream.range(0, 3).forEach(i -> boot("first=true"));
    machine(1).awaitLine(0, "^ready$");
    docker("swarm init --dispatcher-heartbeat " + HEARTBEAT + " --advertise-addr " + address(1));
    join(2);
    join(3);
    RealParts.ran("docker", docker("version -f {{.Server.Version}}"));
  }

  private List<String> machine(String arguments) {
    return command(scene.parts().home().resolve("e2e/swarm/machine").toString(), arguments);
  }

  ChildProcess machine(int number) {
    return Objects.requireNonNull(machines.get(number));
  }

  private static List<String> command(String program, CharSequence arguments) {
    return Stream.concat(Stream.of(program), Pattern.compile("\\s+").splitAsStream(arguments))
        .toList();
  }

  private int boot(String labels) {
    int number = numbers.incrementAndGet();
    String arguments =
        "node %d %d %d %s --label %s"
            .formatted(
                network, number, networkSwitch.pid(), sockets, labels.replace(" ", " --label "));
    machines.put(number, scene.start("node" + number, machine(arguments), Map.of()));
    return number;
  }

  private void join(int number) {
    machine(number).awaitLine(0, "^ready$");
    docker(
        number,
        "swarm join --token %s %s".formatted(docker("swarm join-token -q worker"), address(1)));
  }

  /** Adds a worker with engine labels, and returns its number. */
  int add(String labels) {
    int number = boot(labels);
    join(number);
    return number;
  }

  /**
   * Adds workers with these engine labels, kills them, and returns their names. Only they get a
   * short heartbeat, so no other node may join meanwhile.
   */
  List<String> addDead(String... labels) {
    List<Integer> doomed = Stream.of(labels).map(this::boot).toList();
    docker("swarm update --dispatcher-heartbeat 2s");
    doomed.forEach(this::join);
    doomed.forEach(number -> machine(number).stop());
    docker("swarm update --dispatcher-heartbeat " + HEARTBEAT);
    return doomed.stream().map(number -> "node" + number).toList();
  }

  String address(int number) {
    return "10.213.%d.%d".formatted(network, 10 + number);
  }

  String host(int number) {
    return "unix://" + sockets.resolve("node" + number + ".sock");
  }

  /** Runs Docker's command line on the manager, and returns its output. */
  String docker(String arguments) {
    return docker(1, arguments);
  }

  String docker(int node, String arguments) {
    return run(command("docker", "-H " + host(node) + " " + arguments));
  }

  private String run(List<String> command) {
    try (ChildProcess process =
        ChildProcess.start(
            new Launch(command.get(0), command, Map.of(), scene.path("command.log")))) {
      if (process.awaitExit().orElse(-1) != 0) {
        // Docker's command line reads before it writes, and leaves a conflict to its caller.
        if (process.log().tail(10).contains("update out of sequence")) {
          return run(command);
        }
        throw new IllegalStateException(String.join(" ", command) + ": " + process.log().tail(10));
      }
      return String.join("\n", process.log().lines());
    }
  }

  /**
   * Creates a service of the test program. A word {@code +x=y} stands for the label {@code
   * swarmctl.x=y}.
   */
  public void create(String name, CharSequence options) {
    docker(
        "service create -d --no-resolve-image --name %1$s %2$s shop %1$s"
            .formatted(name, (" " + options).replace(" +", " --label swarmctl.")));
  }

  /** Starts Traefik on the manager and the network {@code web}, with its metrics on port 8082. */
  void traefik(String options) throws IOException {
    docker("network create -d overlay web");
    traefik(
        "traefik",
        80,
        "-p mode=host,published=8082,target=8080 -e TRAEFIK_PROVIDERS_SWARM_EXPOSEDBYDEFAULT=false "
            + options);
  }

  /** Starts the program of a part as a further Traefik, on a port of the manager. */
  void traefik(String part, int webPort, String options) throws IOException {
    docker(
        """
        service create -d --no-resolve-image --name %s
        --constraint node.role==manager --network web --endpoint-mode dnsrr --entrypoint /traefik
        -p mode=host,published=%s,target=80
        --mount type=bind,src=/run/docker.sock,dst=/var/run/docker.sock --mount type=bind,src=%s,dst=/traefik
        --mount type=bind,src=/lib,dst=/lib,ro=1 --mount type=bind,src=/lib64,dst=/lib64,ro=1
        %s
        -e TRAEFIK_METRICS_PROMETHEUS=true -e TRAEFIK_GLOBAL_CHECKNEWVERSION=false shop
        """
            .formatted(
                part,
                webPort,
                scene.parts().home().resolve("e2e/.parts/" + part).toRealPath(),
                options));
  }

  Cluster cluster() {
    return manager.cluster();
  }

  Service service(String name) {
    return cluster().requireService(name);
  }

  /** Waits for a state of the swarm. It looks seldom, because many tests wait at once. */
  public void await(String what, Predicate<Cluster> condition) {
    Await.until(
        what,
        () -> {
          LockSupport.parkNanos(Duration.ofMillis(400).toNanos());
          return condition.test(cluster());
        });
  }

  void awaitRunning(String name, int count) {
    await(
        count + " replicas of " + name,
        cluster ->
            cluster
                .service(name)
                .filter(service -> service.replicas() == count && cluster.running(service) == count)
                .isPresent());
  }

  /** Returns the addresses of the replicas of a service that publishes its port on the host. */
  List<String> replicas(String name) {
    String lines =
        docker("service ps -f desired-state=running --format {{.Node}}{{.Ports}} " + name);
    return Pattern.compile("node(\\d+)\\*(:\\d+)")
        .matcher(lines)
        .results()
        .map(found -> "http://" + address(Integer.parseInt(found.group(1))) + found.group(2))
        .toList();
  }

  /** Returns the cAdvisors of the first nodes, as swarmctl takes them. */
  public String cadvisors(int nodes) {
    return IntStream.rangeClosed(1, nodes)
        .mapToObj(node -> "http://" + address(node) + ":8080/metrics")
        .collect(Collectors.joining(","));
  }

  Launch swarmctl(OptimizerService optimizer, String arguments) {
    return new Launch(
        "swarmctl",
        command(scene.parts().home().resolve("swarm/target/dist/swarmctl").toString(), arguments),
        Map.of(
            "DOCKER_HOST",
            host(1),
            "OPTIMIZER_URL",
            optimizer.address(),
            "OPTIMIZER_TOKEN",
            TOKEN,
            "SWARMCTL_CADVISOR",
            cadvisors(MAX_NODES)),
        scene.path("swarmctl.log"));
  }

  /** Starts a command of swarmctl. */
  public ChildProcess start(OptimizerService optimizer, String arguments) {
    Launch launch = swarmctl(optimizer, arguments);
    return scene.start(launch.name(), launch.command(), launch.environment());
  }

  /** Starts the daemon with a cycle each second. It prints each cycle as JSON. */
  ChildProcess watch(OptimizerService optimizer, String options) {
    ChildProcess daemon =
        start(
            optimizer,
            "watch --json --interval 1 --move-timeout 3600 --address 127.0.0.1 --port "
                + port
                + (options.contains("--settle") ? " " : " --settle 1 ")
                + options);
    daemon.awaitLine(0, " watching ");
    return daemon;
  }

  /** Returns the address of the daemon. */
  public String daemon() {
    return "http://127.0.0.1:" + port;
  }

  /** Starts an optimizer whose rules wait for seconds instead of minutes. */
  public OptimizerService optimizer(Map<String, String> settings) {
    Map<String, String> all = new HashMap<>(settings);
    all.putIfAbsent("OPTIMIZER_PROMETHEUS_URL", "http://127.0.0.1:" + FreePorts.next());
    all.put(
        "OPTIMIZER_POLICY_FILE",
        scene
            .write(
                "policy.yml",
                """
                defaults:
                  max_replicas: 10
                  warm_up_seconds: 0
                  scale_up_duration: 0
                  cooldown_after_up: 3
                  cooldown_after_down: 1
                  trigger_cooldown_seconds: 0
                  pending_stuck_seconds: 1
                  scale_down_duration: 1000000
                templates:
                  single: {max_replicas: 1}
                  quick:
                    scale_down_duration: 0
                """)
            .toString());
    return OptimizerService.start(scene, TOKEN, all);
  }

  /** Starts a Prometheus that scrapes each second, and returns its address. */
  String prometheus(String... targets) {
    return prometheusWith(
        "{job_name: traefik, scrape_interval: 1s, static_configs: [{targets: ['%s']}]}"
            .formatted(String.join("', '", targets)));
  }

  /** Does the same with one job of scrapes. */
  String prometheusWith(String job) {
    String address = "127.0.0.1:" + FreePorts.next();
    Path config =
        scene.write(
            "prometheus-" + address.replace(':', '-') + ".yml", "scrape_configs: [" + job + "]");
    scene.start(
        "prometheus",
        List.of(
            "prometheus",
            "--config.file=" + config,
            "--web.listen-address=" + address,
            "--storage.tsdb.path=" + scene.path("tsdb-" + address.replace(':', '-'))),
        Map.of());
    return "http://" + address;
  }
}
