package io.productify.bench.nomad;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Client;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import io.productify.e2e.stand.SecuredNomad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code make bench NAME=deploy}: Spring Boot at the peak of {@link ServersBench}, deployed after
 * {@code prepare-deploy} or without it.
 */
public final class DeployBench {

  private static final Server SERVER = Server.SPRING;
  private static final String NAME = "spring";
  private static final double PEAK = 2 * MixedRequests.PER_WORKER * SERVER.workers();

  /** The count that {@link ServersBench} reaches at this load. */
  private static final int COUNT = 6;

  private static final Duration SETTLING = Duration.ofMinutes(2);

  /** The minute of {@link ServersBench} whose drift the dependency has at first. */
  private static final double FIRST_MINUTE = 49;

  private final Scene scene;
  private final NomadStand stand;
  private final JobFile file;

  private DeployBench(Scene scene) {
    this.scene = scene;
    this.stand =
        NomadStand.on(
            new SecuredNomad(scene),
            Duration.ofSeconds(15),
            Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", ""));
    String check =
        ServersBench.POLICIES.twoLines(
            "traefik:%s@nomad-prod".formatted(NAME),
            "concurrency_per_replica = " + SERVER.workers(),
            "replica_matchers = \"job=%s-metrics\"".formatted(NAME));
    this.file = new JobFile("prod", NAME, COUNT, Server.REPLICA, ServersBench.POLICIES.of(check));
  }

  /**
   * Runs the benchmark.
   *
   * @param arguments whether the deploy is prepared
   */
  public static void main(String[] arguments) {
    try (Scene scene = Scene.asShipped(Parts.fromSystemProperties(), "bench-deploy")) {
      DeployBench bench = new DeployBench(scene);
      System.out.println(RealParts.line());
      bench.play(Boolean.parseBoolean(arguments[0]));
    }
  }

  /**
   * Starts the job with its first count, lets the plans take over, and deploys the next release.
   */
  private void play(boolean prepared) {
    JobFile unscaled = new JobFile("prod", NAME, COUNT, Server.REPLICA, "");
    Job job = deploy(unscaled, 1);
    Instant begin = Instant.now();
    Client client =
        stand.client(
            job,
            Arrivals.poisson(begin, Instant.MAX, _ -> PEAK),
            MixedRequests.PATIENCE,
            MixedRequests.queries(
                SERVER,
                () ->
                    MixedRequests.drift(
                        FIRST_MINUTE + Duration.between(begin, Instant.now()).toSeconds() / 60.0)));
    Await.until("a whole rate", () -> Instant.now().isAfter(begin.plus(ServersBench.LEAD)));
    deploy(file, 1, "-preserve-counts");
    Await.until("the plans", () -> Instant.now().isAfter(begin.plus(SETTLING)));

    Instant from = Instant.now();
    int before = job.count();
    if (prepared) {
      stand.nomad().prepareDeploy(file).forEach(System.out::println);
    }
    int during = deploy(file, 2, "-preserve-counts").count();
    client.close();
    Score score = Score.between(client.allAnswers(), List.of(), from, Instant.MAX);
    System.out.printf(
        Locale.ROOT,
        "%s: %d replicas before, %d in the deploy; in its %d s %.3f %% good of %d requests, %d lost%n",
        prepared ? "after prepare-deploy" : "without it",
        before,
        during,
        Duration.between(from, Instant.now()).toSeconds(),
        score.goodPercent(),
        score.sent(),
        score.bad());
    job.orders().forEach(System.out::println);
  }

  private Job deploy(JobFile version, int release, String... flags) {
    Job job = stand.run(version, SERVER.job(scene.parts(), version, release, true), flags);
    long registered =
        stand.nomad().get("/v1/job/" + NAME + "?namespace=prod").path("Version").asLong();
    Await.until(
        "the end of the deployment",
        () -> job.deployment().path("JobVersion").asLong(-1) >= registered && !job.isDeploying());
    return job;
  }
}
