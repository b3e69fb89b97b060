package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.HarmSearch.Finding;
import java.util.List;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches a fixed few seeds, or those that {@code make simulate} names. */
class HarmSearchTest {

  @Test
  @Tag("slow")
  void clientsNeverSufferForLongAndNeverUnreported() {
    search("requests", 12);
  }

  /** A release halves the speed of a hidden pool, while the CPU has room. */
  @Test
  @Tag("slow")
  void aRateThatSlowerResponsesHaveOverloadedIsNotPlannedAgain() {
    assertThat(new Judge(RequestWorlds.of(31039)).violation(Judge.Property.NO_HARM_OF_ITS_OWN))
        .isEmpty();
  }

  @Test
  @Tag("slow")
  void itemsAreNeverLateForLongAndNeverUnreported() {
    search("queues", 6);
  }

  @Test
  @Tag("slow")
  void withCpuClientsNeverSufferForLongAndNeverUnreported() {
    search("cpu", 6);
  }

  @Test
  @Tag("slow")
  void healthyServicesNeverSufferForLong() {
    assertThat(search("healthy", 1))
        .allMatch(
            finding -> finding.score().longestHarmSeconds() < HarmSearch.LONGEST_HARM_SECONDS);
  }

  private static List<Finding> search(String kind, int usualSeeds) {
    long first = Long.getLong("simulation.seed", 1);
    int seeds = Integer.getInteger("simulation.seeds", usualSeeds);
    List<Finding> findings = HarmSearch.of(kind, first, seeds);
    List<Finding> failed = findings.stream().filter(Finding::fails).toList();
    List<Long> failedSeeds = failed.stream().map(finding -> finding.world().seed()).toList();
    if (seeds == 1) {
      failed.stream()
          .filter(finding -> !finding.world().events().isEmpty())
          .map(HarmSearch::reduced)
          .forEach(System.out::println);
    }

    assertThat(
            KnownFailures.of(kind)
                .worse(LongStream.range(first, first + seeds).boxed().toList(), failedSeeds))
        .as(
            "seeds that make the result worse; their timelines are in optimizer/simulation/target/search")
        .isEmpty();
    return findings;
  }

  @Test
  void aResultIsWorseIfASeedThatHeldFailsOrFarMoreFreshOnesDo() {
    KnownFailures known = new KnownFailures(40, List.of(3L, 7L));
    List<Long> fresh = LongStream.range(100, 200).boxed().toList();

    assertThat(known.worse(List.of(2L, 3L, 4L), List.of(3L, 4L))).containsExactly(4L);
    assertThat(known.worse(fresh, fresh.subList(0, 8))).isEmpty();
    assertThat(known.worse(fresh, fresh.subList(0, 30))).hasSize(30);
  }

  @Test
  void aWorldHasAtLeastFourEventsThatLeaveAnHour() {
    assertThat(LongStream.range(0, 200).mapToObj(RequestWorlds::of))
        .allMatch(
            world -> world.events().size() >= 4 && world.lastEventSecond() + 4200 <= World.SECONDS);
  }

  @Test
  void halfOfTheServicesStateALimitAndOneInFiveOfThoseTooMuch() {
    List<Double> multiples =
        LongStream.range(0, 10_000)
            .mapToObj(RequestWorlds::statedMultiple)
            .flatMap(multiple -> multiple.stream().boxed())
            .toList();

    assertThat(multiples).hasSizeBetween(4850, 5150);
    assertThat(multiples.stream().filter(multiple -> multiple != 1))
        .hasSizeBetween(900, 1100)
        .allMatch(multiple -> multiple >= 1.5 && multiple <= 2.5);
  }

  @Test
  void aFailingWorldIsReducedToTheEventsThatMakeItFail() {
    World world = World.of(3);
    List<Event> causes = List.of(world.events().get(1), world.events().get(3));

    assertThat(HarmSearch.reduced(world, fewer -> fewer.events().containsAll(causes)).events())
        .isEqualTo(causes);
  }

  /** A release makes it slow, and its policy lets no count rise. */
  @Test
  @Tag("slow")
  void aServiceThatIsLeftInAnOverloadIsFound() {
    World stuck =
        new World(
            0,
            () -> new Scenario().limits(2, 30).policy(Parameter.MAX_SCALE_UP, 0),
            second -> 100,
            30,
            1,
            60,
            0,
            0,
            List.of(Fault.RELEASE.of(0.4).at("1h").lasting("30m")),
            Optional.empty(),
            false,
            World.SECONDS);

    Judge judge = new Judge(stuck);

    assertThat(judge.violation(Judge.Property.NO_LASTING_HARM)).isPresent();
    assertThat(judge.longestHarmSeconds()).isBetween(1800L, 1920L);
  }
}
