package io.productify.bench.nomad;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Client;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import io.productify.e2e.stand.Policies;
import io.productify.e2e.stand.SecuredNomad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;

/**
 * {@code make bench NAME=servers}: each {@link Server} behind Traefik on a secured Nomad, with a
 * stated limit and three times its need. Some also export their busy workers. Further jobs get the
 * same requests under {@code target-value}; Spring Boot has the requests and the capacity of
 * gunicorn.
 */
public final class ServersBench {

  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final int MINUTES = 65;
  private static final int LOAD_TEST_SECONDS = 180;
  private static final double TARGET = 0.7;

  /**
   * The servers are deployed in turn. All at once they take both cores, and the client then loses
   * requests that the servers have answered.
   */
  private static final List<Server> DEPLOYS = List.of(Server.SPRING, Server.NODE, Server.GUNICORN);

  private static final int FIRST_DEPLOY_MINUTE = 51;
  private static final int MINUTES_PER_DEPLOY = 2;

  /** Pace and cooldown are the defaults of the shipped agent. */
  static final Policies POLICIES =
      new Policies(1, 30, Duration.ofSeconds(10), Duration.ofSeconds(10));

  /** Requests flow for so long before the policies begin, so that the first rate is a whole one. */
  static final Duration LEAD = Duration.ofMinutes(1);

  private final Scene scene;
  private final NomadStand stand;
  private final int minutes;
  private final Map<Server, Integer> needs;

  private record Arm(Server server, String name, boolean exports, String check) {

    static Arm stated(Server server) {
      String name = server.label() + "-stated";
      return new Arm(server, name, false, check(server, name, ""));
    }

    static Arm exported(Server server) {
      String name = server.label() + "-exported";
      return new Arm(
          server,
          name,
          true,
          check(server, name, "replica_matchers = \"job=%s-metrics\"".formatted(name)));
    }

    /**
     * The query divides by the capacity of three workers, so the target is scaled to those of the
     * server.
     */
    static Arm targetValue(Server server) {
      String name = server.label() + "-target-value";
      double target = TARGET * server.workers() / Server.GUNICORN.workers();
      return new Arm(
          server,
          name,
          false,
          POLICIES.targetValue(name, target, SCRAPE).replace("@nomad", "@nomad-prod"));
    }

    private static String check(Server server, String name, String more) {
      return POLICIES.twoLines(
          "traefik:" + name + "@nomad-prod", "concurrency_per_replica = " + server.workers(), more);
    }
  }

  private ServersBench(Scene scene, int minutes) {
    this.scene = scene;
    this.minutes = minutes;
    // The empty value gives the key its default again.
    this.stand =
        NomadStand.on(
            new SecuredNomad(scene),
            SCRAPE,
            Map.of(
                "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
                "",
                "OPTIMIZER_RESOURCES_FILE",
                scene.parts().home().resolve("bench/servers/resources.yml").toString()));
    this.needs =
        new LoadTests(
                stand,
                scene.parts(),
                Duration.ofSeconds((long) LOAD_TEST_SECONDS * minutes / MINUTES))
            .needs();
  }

  /**
   * Runs the benchmark.
   *
   * @param arguments the minutes, to which all phases are scaled
   */
  public static void main(String[] arguments) {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "bench-servers")) {
      ServersBench bench = new ServersBench(scene, Integer.parseInt(arguments[0]));
      System.out.printf("%s%nreasons: %s%n", RealParts.line(), scene.path("changes-JOB.txt"));
      bench.play(
          List.of(
              Arm.stated(Server.GUNICORN),
              Arm.exported(Server.SPRING),
              Arm.targetValue(Server.GUNICORN),
              Arm.stated(Server.NODE),
              Arm.exported(Server.NODE),
              Arm.targetValue(Server.NODE)));
    }
  }

  private Job deploy(Arm arm, String scaling, int release) {
    int need = Objects.requireNonNull(needs.get(arm.server), "no count has passed the load test");
    JobFile file = new JobFile("prod", arm.name, 3 * need, Server.REPLICA, scaling);
    return stand.run(
        file, arm.server.job(scene.parts(), file, release, arm.exports), "-preserve-counts");
  }

  /** {@code target-value} would remove the room at once, so its jobs get none. */
  private void release(Arm arm) {
    if (!arm.name.endsWith("target-value")) {
      stand
          .nomad()
          .prepareDeploy(new JobFile("prod", arm.name, 1, Server.REPLICA, ""))
          .forEach(System.out::println);
    }
    deploy(arm, POLICIES.of(arm.check), 2);
  }

  private Hour hour(Instant begin, Server server) {
    double steady = MixedRequests.PER_WORKER * server.workers();
    return new Hour(
        begin,
        minutes,
        List.of(
            new Hour.Phase("steady", 0, 45, steady, steady),
            new Hour.Phase("rising", 45, 50, steady, 2 * steady),
            new Hour.Phase("high", 50, 57, 2 * steady, 2 * steady),
            new Hour.Phase("falling", 57, 59, 2 * steady, 0.7 * steady),
            new Hour.Phase("low", 59, MINUTES, 0.7 * steady, 0.7 * steady)));
  }

  private void play(List<Arm> arms) {
    List<Job> jobs = arms.stream().map(arm -> deploy(arm, "", 1)).toList();
    Await.until("the first deployments", () -> jobs.stream().noneMatch(Job::isDeploying));
    Hour clock = hour(Instant.now().plus(LEAD), Server.GUNICORN);
    List<JobRun> runs =
        IntStream.range(0, arms.size())
            .mapToObj(i -> startClient(arms.get(i).server, jobs.get(i), clock.begin()))
            .toList();
    Await.until("the beginning", () -> Instant.now().isAfter(clock.begin()));
    arms.forEach(arm -> deploy(arm, POLICIES.of(arm.check), 1));
    for (int minute = 1; minute <= minutes; minute++) {
      Instant end = clock.after(minute);
      Await.until(
          "the streams of a minute", () -> Instant.now().isAfter(end.plus(MixedRequests.STREAM)));
      for (Arm arm : arms) {
        if (minute == deployMinute(arm.server)) {
          release(arm);
        }
      }
      for (JobRun run : runs) {
        Await.until("the answers of a minute", () -> run.isAnsweredUntil(end));
        run.readNomad();
        scene.write("changes-" + run.name() + ".txt", run.changes());
      }
      JobRun.printMinute(clock, minute, runs);
    }
    runs.forEach(JobRun::printResult);
  }

  private int deployMinute(Server server) {
    return (FIRST_DEPLOY_MINUTE + MINUTES_PER_DEPLOY * DEPLOYS.indexOf(server)) * minutes / MINUTES;
  }

  private JobRun startClient(Server server, Job job, Instant begin) {
    Hour hour = hour(begin, server);
    Client client =
        stand.client(
            job,
            Arrivals.poisson(begin.minus(LEAD), Instant.MAX, hour::requestsPerSecond),
            MixedRequests.PATIENCE,
            MixedRequests.queries(server, () -> MixedRequests.drift(hour.minuteOf(Instant.now()))));
    return new JobRun(stand.optimizer(), job, client, hour);
  }
}
