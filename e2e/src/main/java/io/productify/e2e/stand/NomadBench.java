package io.productify.e2e.stand;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Job.Life;
import io.productify.e2e.stand.JobFile.Replica;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

/**
 * {@code make bench-nomad}: plays the {@link Days} to one job for each way of scaling. All jobs run
 * at the same time and get the same arrivals.
 */
public final class NomadBench {
  private static final Duration STEP = Duration.ofSeconds(5);
  private static final Policies POLICIES = new Policies(2, 14, STEP, Duration.ofSeconds(10));

  /** Its deployment has Nomad's default of {@code min_healthy_time}. */
  private static final Replica REPLICA =
      new Replica(6, Duration.ofSeconds(15), Duration.ofSeconds(10), 100);

  private static final List<Double> TARGETS = List.of(0.7, 0.5, 0.3, 0.25, 0.2);

  /** The smallest count above the daily peak, and one that shows the losses of the stand itself. */
  private static final List<Integer> FIXED_COUNTS = List.of(7, 10);

  private static final Map<String, String> OPTIMIZER =
      Map.of(
          "OPTIMIZER_DAY_SECONDS",
          Long.toString(Days.DAY.toSeconds()),
          "OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS",
          "");

  private NomadBench() {}

  private record Arm(String title, List<Answer> answers, List<Life> lives) {
    Score between(Instant from, Instant to) {
      return Score.between(answers, lives, from, to);
    }
  }

  /** Takes the number of days and the seed of the arrivals. */
  public static void main(String[] arguments) {
    int count = Integer.parseInt(arguments[0]);
    long seed = Long.parseLong(arguments[1]);
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-nomad")) {
      NomadStand stand = new NomadStand(scene, STEP, OPTIMIZER);
      Map<String, Job> jobs = new LinkedHashMap<>();
      files().forEach((title, file) -> jobs.put(title, stand.run(file)));
      Await.until(
          "the first deployments",
          Duration.ofMinutes(5),
          () -> jobs.values().stream().noneMatch(Job::isDeploying));
      Days days = new Days(Instant.now().plusSeconds(2), count);
      System.out.println(RealParts.line());
      System.out.printf(
          "%d days from %s until %s, seed %d%n", count, days.begin(), days.end(), seed);
      List<Arm> arms = play(stand, jobs, days.arrivals(seed));
      System.out.print(table(arms, days));
      System.out.println("every five seconds: " + scene.write("steps.csv", steps(arms, days)));
    }
  }

  private static Map<String, JobFile> files() {
    Map<String, JobFile> files = new LinkedHashMap<>();
    files.put("Productify", promising("shop", "1m"));
    files.put("Productify unstabilized", promising("plain", "0s"));
    for (double target : TARGETS) {
      String name = "target-" + Math.round(100 * target);
      files.put(
          "target-value " + target, scaled(name, POLICIES.of(POLICIES.targetValue(name, target))));
    }
    for (int count : FIXED_COUNTS) {
      files.put("fixed " + count, JobFile.of("fixed-" + count, count, REPLICA, ""));
    }
    return files;
  }

  /** Returns a job with the checks of the shipped example, whose stabilization is a minute. */
  private static JobFile promising(String name, String stabilization) {
    String promise =
        POLICIES.promise(
            "traefik:" + name + "@nomad",
            "scale_down_stabilization = \"" + stabilization + '"',
            "min = " + POLICIES.min(),
            "max = " + POLICIES.max(),
            "cache_size = " + STEP.toSeconds(),
            // The warm-up, and a step until Traefik has found the replica.
            "override_startup_delay = " + REPLICA.warmUp().plus(STEP).dividedBy(STEP));
    return scaled(name, POLICIES.of(promise, POLICIES.guard(name)));
  }

  private static JobFile scaled(String name, String scaling) {
    return JobFile.of(name, POLICIES.min(), REPLICA, scaling);
  }

  private static List<Arm> play(NomadStand stand, Map<String, Job> jobs, List<Instant> arrivals) {
    List<Supplier<Arm>> playing = new ArrayList<>();
    jobs.forEach(
        (title, job) -> {
          Client client = stand.client(job, arrivals.iterator());
          playing.add(() -> new Arm(title, client.allAnswers(), job.lives()));
        });
    return playing.stream().map(Supplier::get).toList();
  }

  private static String table(List<Arm> arms, Days days) {
    StringBuilder table = new StringBuilder("\ngood: 2xx within 1 s\n");
    String row = "%-23s %26s   %26s   %s\n";
    table.append(row.formatted("", "all days", "from day 3, without burst", "not good"));
    String columns = "good  replica-seconds";
    table.append(row.formatted("", columns, columns, "on each day"));
    for (Arm arm : arms) {
      Score burst = arm.between(days.burstStart(), days.burstEnd());
      Score late = arm.between(days.start(3), days.end());
      StringBuilder byDay = new StringBuilder();
      for (int day = 1; day <= days.count(); day++) {
        byDay.append("%5d".formatted(arm.between(days.start(day), days.start(day + 1)).bad()));
      }
      table.append(
          row.formatted(
              arm.title(),
              cells(arm.between(days.begin(), days.end())),
              cells(late.without(burst)),
              byDay));
    }
    return table.toString();
  }

  private static String cells(Score score) {
    return String.format(
        Locale.ROOT, "%.3f %% %,16.0f", score.goodPercent(), score.replicaSeconds());
  }

  private static String steps(List<Arm> arms, Days days) {
    StringBuilder csv = new StringBuilder("arm,time,second,sent,not_good,replicas\n");
    for (Arm arm : arms) {
      for (Instant time = days.begin(); time.isBefore(days.end()); time = time.plus(STEP)) {
        Score score = arm.between(time, time.plus(STEP));
        csv.append(
            String.format(
                Locale.ROOT,
                "%s,%s,%d,%d,%d,%.1f\n",
                arm.title(),
                time,
                Duration.between(days.begin(), time).toSeconds(),
                score.sent(),
                score.bad(),
                score.replicaSeconds() / STEP.toSeconds()));
      }
    }
    return csv.toString();
  }
}
