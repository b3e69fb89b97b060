package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches {@link UnseenWorlds}: a fixed few seeds, or those that {@code make simulate} names. */
@Tag("slow")
class ScaleDownSearchTest {
  private record Result(
      long seed,
      long ownSeconds,
      int allowedSeconds,
      long clientSeconds,
      long anySeconds,
      double good,
      double replicaHours) {
    static Result of(World world) {
      Judge judge = new Judge(world);
      List<Judge.OwnHarm> harms = judge.harmsOfScaleDowns();
      Result result =
          new Result(
              world.seed(),
              harms.stream().mapToLong(Judge.OwnHarm::seconds).max().orElse(0),
              judge.allowed(),
              harms.stream().mapToLong(Judge.OwnHarm::clientSeconds).max().orElse(0),
              judge.longestHarmSeconds(),
              judge.timeline().good(),
              judge.timeline().replicaHours());
      if (!result.holds() || result.anySeconds > result.allowedSeconds) {
        HarmSearch.keep(
            Path.of("target/search/unseen"),
            world,
            result + " " + harms + System.lineSeparator() + world.scenario(),
            judge);
      }
      return result;
    }

    boolean holds() {
      return ownSeconds <= allowedSeconds;
    }
  }

  @Test
  void noScaleDownHarmsForLongerThanAStartAndFourMinutes() {
    long first = Long.getLong("simulation.seed", 1);
    List<Result> results =
        LongStream.range(first, first + Integer.getInteger("simulation.seeds", 8))
            .parallel()
            .mapToObj(UnseenWorlds::of)
            .map(NoisyWorlds::withoutATrait)
            .map(Result::of)
            .toList();

    results.stream()
        .filter(each -> Math.max(each.clientSeconds, each.anySeconds) > each.allowedSeconds)
        .forEach(System.out::println);
    System.out.printf(
        Locale.ROOT,
        "of %d worlds, %d have no lasting harm of a scale-down, and %d none of any cause; %.2f %% good, %.0f replica-hours%n",
        results.size(),
        results.stream().filter(Result::holds).count(),
        results.stream().filter(each -> each.anySeconds <= each.allowedSeconds).count(),
        results.stream().mapToDouble(Result::good).average().orElseThrow(),
        results.stream().mapToDouble(Result::replicaHours).sum());
    assertThat(
            KnownFailures.of("unseen")
                .worse(
                    results.stream().map(Result::seed).toList(),
                    results.stream().filter(each -> !each.holds()).map(Result::seed).toList()))
        .as(
            "seeds that make the result worse; their timelines are in optimizer/simulation/target/search")
        .isEmpty();
  }

  @Test
  void probesWithoutSightAreFound() {
    World probed =
        new World(
            0,
            () ->
                new Scenario()
                    .service(new ServiceProfile().countsInside())
                    .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 60.0)
                    .policy(Parameter.SEES_OVERLOAD, true),
            second -> 100,
            100,
            1,
            60,
            0,
            0,
            List.of(),
            Optional.empty(),
            false,
            World.SECONDS);

    assertThat(Result.of(probed).ownSeconds).isGreaterThan(HarmSearch.LONGEST_HARM_SECONDS);
  }
}
