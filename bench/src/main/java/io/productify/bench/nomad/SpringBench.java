package io.productify.bench.nomad;

import com.sun.management.OperatingSystemMXBean;
import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.NomadStand;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * {@code make bench NAME=spring}: plays an {@link Hour} to a Spring Boot on a real Nomad, whose
 * requests only Micrometer counts.
 */
public final class SpringBench {
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(10);

  /** Requests flow for so long before the policies begin, so that the first rate is a whole one. */
  private static final Duration LEAD = Duration.ofMinutes(1);

  /** The empty value gives the key its default again. */
  private static final Map<String, String> DEFAULTS =
      Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "");

  private SpringBench() {}

  /**
   * Runs the benchmark.
   *
   * @param arguments the minutes, and perhaps a built checkout whose optimizer scales a second job
   *     with the same requests
   */
  public static void main(String[] arguments) {
    int minutes = Integer.parseInt(arguments[0]);
    Parts parts = Parts.fromSystemProperties();
    try (Scene scene = Scene.asShipped(parts, "bench-spring")) {
      NomadStand stand = NomadStand.withoutProxyMetrics(scene, SCRAPE, DEFAULTS);
      List<SpringJob> springs = new ArrayList<>();
      springs.add(new SpringJob(stand, parts, "spring", stand.optimizer()));
      if (arguments.length > 1) {
        springs.add(
            new SpringJob(stand, parts, "other", stand.startOtherOptimizer(Path.of(arguments[1]))));
      }
      System.out.printf("%s%nreasons: %s%n", RealParts.line(), scene.path("changes-JOB.txt"));
      play(scene, springs, minutes);
    }
  }

  private static void play(Scene scene, List<SpringJob> springs, int minutes) {
    List<Job> jobs = springs.stream().map(SpringJob::runWithoutPolicy).toList();
    Await.until("the first deployments", () -> jobs.stream().noneMatch(Job::isDeploying));
    Hour hour = new Hour(Instant.now().plus(LEAD), minutes);
    List<JobRun> runs = new ArrayList<>();
    for (int i = 0; i < jobs.size(); i++) {
      runs.add(startClient(springs.get(i), jobs.get(i), hour));
    }
    System.out.printf("from %s until %s%n", hour.begin(), hour.end());
    Await.until("the beginning", () -> Instant.now().isAfter(hour.begin()));
    springs.forEach(SpringJob::addPolicy);
    for (int minute = 1; minute <= minutes; minute++) {
      Instant end = hour.after(minute);
      Await.until("the end of a minute", () -> Instant.now().isAfter(end.plus(TIMEOUT)));
      for (JobRun run : runs) {
        Await.until("the answers of a minute", () -> run.isAnsweredUntil(end));
        run.readNomad();
        scene.write("changes-" + run.name() + ".txt", run.changes());
      }
      printMinute(hour, minute, runs);
    }
    runs.forEach(JobRun::printResult);
  }

  /** The client goes on after the end, so that the optimizer is asked under load. */
  private static JobRun startClient(SpringJob spring, Job job, Hour hour) {
    Iterator<Instant> arrivals =
        Arrivals.poisson(hour.begin().minus(LEAD), Instant.MAX, hour::requestsPerSecond);
    return new JobRun(
        spring.optimizer(), job, spring.stand().client(job, arrivals, TIMEOUT, Hour.mix()), hour);
  }

  static void printMinute(Hour hour, int minute, List<JobRun> runs) {
    Instant end = hour.after(minute);
    System.out.printf(
        Locale.ROOT,
        "minute %2d  %-7s %4.1f requests/s",
        minute,
        hour.phaseAt(end).name(),
        runs.get(0).minute(minute).sent() / 60.0);
    // This is the mean since the last call, so the first minute has none.
    double busy = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class).getCpuLoad();
    System.out.printf("  machine %3s %% busy", minute > 1 ? Math.round(100 * busy) : "?");
    for (JobRun run : runs) {
      System.out.printf(
          "  | %s: %4d lost, count %2d", run.name(), run.minute(minute).bad(), run.countAt(end));
    }
    System.out.println();
  }
}
