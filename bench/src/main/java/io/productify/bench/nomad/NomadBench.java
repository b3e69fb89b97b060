package io.productify.bench.nomad;

import io.productify.e2e.parts.Parts;
import io.productify.e2e.parts.RealParts;
import io.productify.e2e.parts.Scene;
import io.productify.e2e.process.Await;
import io.productify.e2e.stand.Answer;
import io.productify.e2e.stand.Client;
import io.productify.e2e.stand.Job;
import io.productify.e2e.stand.JobFile;
import io.productify.e2e.stand.NomadStand;
import io.productify.e2e.stand.Policies;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Step;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.view.baseline.NamedSettings;
import io.productify.optimizer.view.baseline.TargetValue;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * {@code make bench NAME=nomad}: plays a {@link Morning} in the simulation, and then to jobs on a
 * real Nomad, all at the same time.
 */
public final class NomadBench {
  private static final Duration SCRAPE = Duration.ofSeconds(15);
  private static final String HISTORY = "7d";
  private static final int SEEDS = 3;
  private static final int FIRST_COUNT = 3;
  private static final double TARGET = 0.7;

  /** The morning begins on a step of the history, as it does in the simulation. */
  private static final int HISTORY_STEP_SECONDS = 300;

  /** Real requests follow the written ones for so long before the policies begin. */
  private static final Duration LEAD = Duration.ofMinutes(3);

  /** Pace and cooldown are the defaults of the shipped agent. */
  private static final Policies POLICIES =
      new Policies(Morning.MIN, Morning.MAX, Duration.ofSeconds(10), Duration.ofSeconds(10));

  private static final List<Arm> ARMS =
      List.of(
          new Arm("productify", true, new Morning(1)),
          new Arm("target-value", false, new Morning(1)),
          new Arm("productify-burst", true, new Morning(2)),
          new Arm("target-value-burst", false, new Morning(2)));

  private record Arm(String name, boolean planned, Morning morning) {
    JobFile job(String scaling) {
      return JobFile.of(name, FIRST_COUNT, Morning.REPLICA, scaling);
    }

    String scaling() {
      return POLICIES.of(
          planned
              ? POLICIES.twoLines("traefik:" + name + "@nomad")
              : POLICIES.targetValue(name, TARGET, SCRAPE));
    }

    Timeline simulated(int seed) {
      Scenario scenario = morning.scenario().seed(seed);
      if (planned) {
        return scenario.history(HISTORY).start().play(Morning.LENGTH.toMinutes() + "m");
      }
      Timeline steps = new Timeline();
      scenario
          .under(new TargetValue(NamedSettings.parse("target-value:target=" + TARGET)))
          .dropWhile(step -> step.epochSecond() < Scenario.ORIGIN)
          .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN + Morning.LENGTH.toSeconds())
          .forEach(steps::add);
      return steps;
    }
  }

  /** The real morning of a job. */
  private record Played(Arm arm, Instant begin, List<Answer> answers, List<Job.Life> lives) {
    Score minutes(long from, long to) {
      return Score.between(
          answers, lives, begin.plusSeconds(60 * from), begin.plusSeconds(60 * to));
    }
  }

  private NomadBench() {}

  public static void main(String[] arguments) throws IOException, InterruptedException {
    List<Step> history =
        new Morning(1)
            .scenario()
            .history(HISTORY)
            .withoutOptimizer()
            .takeWhile(step -> step.epochSecond() < Scenario.ORIGIN - LEAD.toSeconds())
            .toList();
    Map<Arm, List<Timeline>> simulated =
        ARMS.stream()
            .collect(
                Collectors.toMap(
                    arm -> arm,
                    arm -> IntStream.rangeClosed(1, SEEDS).mapToObj(arm::simulated).toList()));
    try (Scene scene = new Scene(Parts.fromSystemProperties(), "bench-nomad")) {
      // The empty value gives the key its default again.
      play(
              new NomadStand(scene, SCRAPE, Map.of("OPTIMIZER_PLAN_PLAN_LOOKAHEAD_SECONDS", "")),
              history)
          .forEach(real -> compare(real, simulated.getOrDefault(real.arm(), List.of())));
    }
  }

  private static List<Played> play(NomadStand stand, List<Step> history)
      throws IOException, InterruptedException {
    List<Job> jobs = ARMS.stream().map(arm -> stand.run(arm.job(""))).toList();
    Await.until("the first deployments", () -> jobs.stream().noneMatch(Job::isDeploying));
    long earliest = Instant.now().plus(SCRAPE).plus(LEAD).getEpochSecond();
    Instant begin =
        Instant.ofEpochSecond(earliest + Math.floorMod(-earliest, HISTORY_STEP_SECONDS));
    Instant first = begin.minus(LEAD);
    for (Arm arm : ARMS) {
      if (arm.planned()) {
        new WrittenHistory(stand, arm.name()).write(history, first);
      }
    }
    List<Client> clients =
        IntStream.range(0, ARMS.size())
            .mapToObj(i ->
                stand.client(
                    jobs.get(i), ARMS.get(i).morning().arrivals(first, begin), Morning.TIMEOUT))
            .toList();
    System.out.printf(
        "%s%nfrom %s until %s%n", RealParts.line(), begin, begin.plus(Morning.LENGTH));
    Await.until("the morning", Morning.LENGTH, () -> Instant.now().isAfter(begin));
    ARMS.forEach(arm -> stand.run(arm.job(arm.scaling())));
    return IntStream.range(0, ARMS.size())
        .mapToObj(
            i -> new Played(ARMS.get(i), begin, clients.get(i).allAnswers(), jobs.get(i).lives()))
        .toList();
  }

  private static void compare(Played real, List<Timeline> seeds) {
    int minutes = (int) Morning.LENGTH.toMinutes();
    Score whole = real.minutes(0, minutes);
    System.out.printf(
        "%n%s, %d requests: good share, replica-minutes, and the replicas of each minute from %s%n",
        real.arm().name(), whole.sent(), Morning.clock(0));
    print(
        "real",
        whole.goodPercent(),
        IntStream.range(0, minutes)
            .mapToDouble(minute -> real.minutes(minute, minute + 1).replicaSeconds() / 60)
            .toArray());
    for (int seed = 1; seed <= SEEDS; seed++) {
      Timeline simulated = seeds.get(seed - 1);
      List<Integer> counts = simulated.counts();
      double[] replicas = new double[minutes];
      for (int step = 0; step < counts.size(); step++) {
        replicas[step * minutes / counts.size()] +=
            (double) counts.get(step) * minutes / counts.size();
      }
      print("seed " + seed, simulated.good(), replicas);
    }
    System.out.println(
        "really lost in each minute: "
            + IntStream.range(0, minutes)
                .mapToObj(minute -> real.minutes(minute, minute + 1).bad())
                .toList());
  }

  private static void print(String name, double goodPercent, double[] replicas) {
    System.out.printf(
        Locale.ROOT,
        "%-7s %7.3f %% %4.0f  %s%n",
        name,
        goodPercent,
        Arrays.stream(replicas).sum(),
        Arrays.stream(replicas)
            .mapToObj(count -> "%3d".formatted(Math.round(count)))
            .collect(Collectors.joining()));
  }
}
