package io.productify.swarm.app;

import static io.productify.client.Program.within;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.Program;
import io.productify.client.Seconds;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.DeployRoom;
import io.productify.swarm.drain.Move;
import io.productify.swarm.drain.Mover;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.watch.Row;
import io.productify.swarm.watch.WatchLoop;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * The command line. The exit code is 0 for success, 1 for a failure or a refusal, and 2 for a wrong
 * option.
 */
@Command(
    name = "swarmctl",
    mixinStandardHelpOptions = true,
    scope = CommandLine.ScopeType.INHERIT,
    subcommands = Watch.class,
    sortOptions = false,
    description = "Scales the services of a Docker Swarm that have the label swarmctl.enable=true.")
public final class Main {

  private static final Duration INTERVAL = Duration.ofSeconds(15);

  /** A rate takes two samples, and cAdvisor makes one every few seconds. */
  private static final int MAX_READINGS = 15;

  private final Log log = new Log(System.err::println);

  public static void main(String[] arguments) {
    // A signal that is sent twice would add or remove two machines.
    System.setProperty("sun.net.http.retryPost", "false");
    System.setProperty("http.maxConnections", "8");
    // The addresses of a service change with its replicas.
    System.setProperty("sun.net.inetaddr.ttl", "5");
    System.setProperty("picocli.converters.excludes", "java.sql.*,java.time.*");
    Variables.warnings()
        .forEach(text -> System.err.println("swarmctl: warning: " + Log.plain(text)));
    System.exit(Program.execute(new Main(), withoutProgram(arguments)));
  }

  /** A stack's {@code command:} may name the program, which is the image's entrypoint already. */
  static String[] withoutProgram(String... arguments) {
    boolean named = arguments.length > 0 && arguments[0].equals("swarmctl");
    return Arrays.copyOfRange(arguments, named ? 1 : 0, arguments.length);
  }

  @Command(
      description =
          "Show the labelled services once, with the optimizer's response. Changes nothing.")
  void services(
      @Mixin Settings settings,
      @Option(names = "--json", description = "Print JSON.") boolean json) {
    List<Row> rows = measured(settings, any -> true).rows();
    System.out.println(json ? Row.json(rows) : Table.of(rows));
  }

  @Command(
      description =
          "Say which of labels, limits, cAdvisor, Traefik and forecast a service lacks, and what blocks its scale-down.")
  int doctor(
      @Mixin Settings settings,
      @Parameters(paramLabel = "SERVICE", description = "Its name or id.") String name,
      @Option(names = "--json", description = "Print JSON.") boolean json) {
    Cluster cluster = settings.setup(INTERVAL, log).docker().cluster();
    Service service = cluster.requireService(name);
    WatchLoop loop = measured(settings, each -> each.id().equals(service.id()));
    List<Finding> findings = new ArrayList<>(Finding.of(service, loop.rows().stream().findAny()));
    Map<String, String> ignored = loop.ignoredLabels(service);
    Finding.ofStatedLimits(
            new Labels(service).without(label -> ignored.containsKey("swarmctl." + label)))
        .ifPresent(findings::add);
    ignored.forEach((label, cause) -> findings.add(Finding.ofIgnored(label, cause)));
    findings.addAll(Finding.ofTimeZone(cluster.services()));
    System.out.println(
        json
            ? Json.of(findings)
            : findings.stream().map(Finding::line).collect(Collectors.joining("\n")));
    return findings.stream().anyMatch(Finding::prevents) ? 1 : 0;
  }

  private WatchLoop measured(Settings settings, Predicate<Service> shown) {
    settings.dryRun = true;
    WatchLoop loop = new WatchLoop(settings.setup(INTERVAL, log), log);
    for (int reading = 1; ; reading++) {
      loop.examine(shown);
      List<Row> rows = loop.rows();
      if (reading == MAX_READINGS
          || settings.cadvisor.isEmpty()
          || rows.stream().allMatch(row -> row.measured() >= row.running())) {
        return loop;
      }
      if (reading == 1) {
        log.info("measuring, for up to " + MAX_READINGS + " s ...");
      }
      LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
    }
  }

  @Command(
      name = "prepare-deploy",
      description =
          "Add the replicas that a rolling update takes out, wait for them, and print the count.")
  void prepareDeploy(
      @Mixin Settings settings,
      @Parameters(paramLabel = "SERVICE", description = "Its name or id.") String name,
      @Option(
              names = "--hold",
              converter = Seconds.class,
              paramLabel = "TIME",
              defaultValue = "10m",
              description = "Time for the added replicas to start and the deploy to begin (10m).")
          int holdSeconds) {
    Duration hold = Duration.ofSeconds(within("--hold", holdSeconds, 1, 7200));
    WatchLoop.Setup setup = settings.setup(INTERVAL, log);
    Service service = setup.docker().cluster().requireService(name);
    DeployRoom room = DeployRoom.of(service, setup.time().now());
    if (room.missing() > 0) {
      log.warn(
          name,
          "max_replicas leaves no room for %d more: raise it, or deploy at a lower load"
              .formatted(room.missing()));
    }
    if (!settings.dryRun) {
      room.make(service, hold, setup.docker(), setup.time());
    }
    System.out.println(room.count());
  }

  @Command(description = "Empty a node. The replacements run before a replica stops.")
  void drain(
      @Mixin Settings settings,
      @Parameters(paramLabel = "NODE", description = "Its name or id.") String name) {
    WatchLoop.Setup setup = settings.setup(INTERVAL, log);
    Mover mover = settings.mover(setup, log);
    Cluster cluster = recovered(setup.docker(), mover, settings);
    run(
        Move.drain(cluster.requireNode(name), cluster, setup.metrics().get(), Instant.now()),
        cluster,
        mover,
        settings);
  }

  @Command(
      description =
          "Spread replicas evenly over the nodes. The replacements run before a replica stops.")
  int rebalance(
      @Mixin Settings settings,
      @Parameters(
              paramLabel = "SERVICE",
              arity = "0..1",
              defaultValue = "",
              description = "One service; else all.")
          String name) {
    WatchLoop.Setup setup = settings.setup(INTERVAL, log);
    Mover mover = settings.mover(setup, log);
    Cluster first = recovered(setup.docker(), mover, settings);
    int code = 0;
    for (Service service :
        name.isEmpty() ? first.services() : List.of(first.requireService(name))) {
      Cluster cluster = setup.docker().cluster();
      String why =
          service.hasPlacementPreference() ? ", because it has a placement preference" : "";
      try {
        cluster
            .service(service.id())
            .filter(Service::isReplicated)
            .flatMap(current -> Move.rebalance(current, cluster, Instant.now()))
            .ifPresentOrElse(
                move -> run(move, cluster, mover, settings),
                () -> System.out.println(service.name() + ": nothing to move" + why));
      } catch (Failure e) {
        code = Program.fail("swarmctl", 1, Failure.explain(e));
      }
    }
    return code;
  }

  /** Ends a move that an earlier command has left, because no daemon may be there to do it. */
  private Cluster recovered(Docker docker, Mover mover, Settings settings) {
    if (!settings.dryRun) {
      mover.recover(docker.cluster());
    }
    return docker.cluster();
  }

  private void run(Move move, Cluster cluster, Mover mover, Settings settings) {
    if (!settings.dryRun) {
      mover.run(move, cluster.requireNode(move.node()).name());
    }
    System.out.println((settings.dryRun ? "would do: " : "done: ") + move.text());
  }
}
