package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.HarmSearch.Finding;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Searches a fixed few seeds, or those that {@code make simulate} names. */
class HarmSearchTest {

  /** The share of fresh seeds that may fail. */
  private static final double TOLERATED = 0.02;

  @Test
  @Tag("slow")
  void clientsNeverSufferForLongAndNeverUnreported() {
    search("requests", World::of);
  }

  @Test
  @Tag("slow")
  void itemsAreNeverLateForLongAndNeverUnreported() {
    search("queues", QueueWorlds::of);
  }

  @Test
  @Tag("slow")
  void withCpuClientsNeverSufferForLongAndNeverUnreported() {
    search("cpu", CpuWorlds::of);
  }

  private static void search(String kind, LongFunction<World> worlds) {
    long first = Long.getLong("simulation.seed", 1);
    int seeds = Integer.getInteger("simulation.seeds", 6);
    List<Finding> findings =
        HarmSearch.of(
            LongStream.range(first, first + seeds).mapToObj(worlds),
            Path.of("target/search", kind));
    System.out.print(kind + System.lineSeparator() + HarmSearch.summary(findings));
    List<Finding> failed = findings.stream().filter(finding -> !finding.holds()).toList();
    failed.parallelStream()
        .map(HarmSearch::reduced)
        .map(HarmSearch::describe)
        .forEachOrdered(System.out::println);
    assertThat(failed.stream().map(finding -> finding.world().seed()))
        .as("seeds that fail; their timelines are in optimizer/simulation/target/search")
        .hasSizeLessThanOrEqualTo((int) (TOLERATED * seeds));
    assertThat(findings)
        .allMatch(finding -> finding.longestHarmSeconds() < HarmSearch.LONGEST_HARM_SECONDS);
  }

  @Test
  void aWorldHasAtLeastFourEventsThatLeaveAnHour() {
    assertThat(LongStream.range(0, 200).mapToObj(World::of))
        .allMatch(
            world -> world.events().size() >= 4 && world.lastEventSecond() + 4200 <= World.SECONDS);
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
            false);

    Finding finding = Finding.of(stuck, new Judge(stuck));

    assertThat(finding.violations()).containsKey(Judge.Property.NO_LASTING_HARM);
    assertThat(finding.longestHarmSeconds()).isBetween(1800L, 1920L);
  }
}
