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
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;

/**
 * {@code make bench NAME=limits}: three jobs of gunicorn behind Traefik get the same steady load
 * from clients that time out and retry. One states no limit, one the right one, and one twice that.
 *
 * <p>A request holds one of three workers for 200 to 800 ms, so a full replica serves 6 requests/s.
 * The right limit is 80 % of that. At 22 requests/s the need is five replicas, and the three that
 * the high limit allows are overloaded.
 */
public final class LimitsBench {

  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final double REQUESTS_PER_SECOND = 22;
  private static final int NEED = 5;
  private static final Client.Patience PATIENCE = new Client.Patience(Duration.ofSeconds(5), 2);

  private static final List<Arm> ARMS =
      List.of(
          new Arm("no-limit", ""),
          new Arm("right-limit", "requests_per_second_per_replica = 4.8"),
          new Arm("high-limit", "requests_per_second_per_replica = 9.6"));

  private final Scene scene;
  private final NomadStand stand;
  private final StringBuilder log = new StringBuilder();

  private record Arm(String name, String limit) {

    String scaling() {
      Policies policies = ServersBench.POLICIES;
      return policies.of(policies.twoLines("traefik:" + name + "@nomad", limit));
    }
  }

  private LimitsBench(Scene scene) {
    this.scene = scene;
    // The empty value gives the key its default again.
    this.stand = new NomadStand(scene, SCRAPE, Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", ""));
  }

  /**
   * Runs the benchmark.
   *
   * @param arguments the minutes
   */
  public static void main(String[] arguments) {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "bench-limits")) {
      LimitsBench bench = new LimitsBench(scene);
      System.out.printf(
          "%s%ncounts and reasons: %s, and changes-JOB.txt beside it%n",
          RealParts.line(), scene.path("minutes.txt"));
      bench.play(Integer.parseInt(arguments[0]));
    }
  }

  private Job deploy(Arm arm, String scaling) {
    JobFile file = JobFile.of(arm.name, 3 * NEED, Server.REPLICA, scaling);
    return stand.run(file, Server.GUNICORN.job(scene.parts(), file, 1), "-preserve-counts");
  }

  private void play(int minutes) {
    List<Job> jobs = ARMS.stream().map(arm -> deploy(arm, "")).toList();
    Await.until("the first deployments", () -> jobs.stream().noneMatch(Job::isDeploying));
    jobs.forEach(stand::awaitAnswer);
    Hour hour =
        new Hour(
            Instant.now().plus(ServersBench.LEAD),
            minutes,
            List.of(new Hour.Phase("steady", 0, 60, REQUESTS_PER_SECOND, REQUESTS_PER_SECOND)));
    List<JobRun> runs = jobs.stream().map(job -> startClient(job, hour)).toList();
    Await.until("the beginning", () -> Instant.now().isAfter(hour.begin()));
    ARMS.forEach(arm -> deploy(arm, arm.scaling()));
    for (int minute = 1; minute <= minutes; minute++) {
      Instant end = hour.after(minute);
      Await.until("the end of a minute", () -> Instant.now().isAfter(end));
      for (JobRun run : runs) {
        Await.until("the answers of a minute", () -> run.isAnsweredUntil(end));
        run.readNomad();
        log.append(
            "minute %2d  %-11s  count %2d  %4d lost  %s%n"
                .formatted(
                    minute, run.name(), run.countAt(end), run.minute(minute).bad(), run.reason()));
        scene.write("changes-" + run.name() + ".txt", run.changes());
      }
      scene.write("minutes.txt", log.toString());
      JobRun.printMinute(hour, minute, runs);
    }
    runs.forEach(JobRun::printIncidents);
  }

  private JobRun startClient(Job job, Hour hour) {
    Random work = new Random(2);
    Client client =
        stand.client(
            job,
            Arrivals.poisson(
                hour.begin().minus(ServersBench.LEAD), Instant.MAX, hour::requestsPerSecond),
            PATIENCE,
            () -> "?millis=" + work.nextInt(200, 801));
    return new JobRun(stand.optimizer(), job, client, hour);
  }
}
