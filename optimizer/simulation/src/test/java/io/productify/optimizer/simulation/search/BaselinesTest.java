package io.productify.optimizer.simulation.search;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.search.HarmSearch.Finding;
import io.productify.optimizer.simulation.search.Judge.Property;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** 20 requests/s keep five of at most eight replicas busy. */
class BaselinesTest {

  private static final Score HOLDS = score(Map.of());
  private static final Score WASTES = score(Map.of(Property.NO_LASTING_WASTE, "too many"));

  private static Score score(Map<Property, String> violations) {
    return new Score(violations, 60, 120, 3, 100, 50, new Judge.Settled(2, 6, 5));
  }

  private static World world(ServiceProfile service, Event... events) {
    return new World(
        7,
        () -> new Scenario().service(service.workers(1, 0.25)).load(second -> 20).limits(1, 8),
        second -> 20,
        8,
        1,
        60,
        0,
        0,
        List.of(events),
        Optional.empty(),
        false,
        2 * Judge.HOUR_SECONDS);
  }

  private static Baselines afterASurge(ServiceProfile service) {
    World world = world(service, Fault.SURGE.of(3).at("10m").lasting("5m"));
    return Baselines.of(world, Played.atMax(world, world.seconds()));
  }

  @Test
  @Tag("slow")
  void aServiceThatRetriesKeepDownOnTheHighestCountIsHopeless() {
    ServiceProfile service =
        new ServiceProfile().queue(ServiceProfile.UNBOUNDED).retries(2).worksForLeftClients(true);

    assertThat(afterASurge(service).hopeless()).isTrue();
  }

  @Test
  void lossesThatEndWithTheirEventAreNotHopeless() {
    Baselines baselines = afterASurge(new ServiceProfile());

    assertThat(baselines.hopeless()).isFalse();
    assertThat(baselines.hpas()).hasSize(2).allMatch(hpa -> hpa.lost() > 5000);
  }

  @Test
  void theyAreKeptUntilTheCodeChangesOrTheFileIsDamaged(@TempDir Path folder) throws IOException {
    Baselines first = new Baselines(false, 0.8, List.of(HOLDS, WASTES));
    Baselines second = new Baselines(true, 0, List.of(WASTES, WASTES));
    new BaselineCache(folder, 1).of(7, () -> first);

    assertThat(new BaselineCache(folder, 1).of(7, () -> second)).isEqualTo(first);
    assertThat(new BaselineCache(folder, 2).of(7, () -> second)).isEqualTo(second);
    Files.writeString(folder.resolve("seed-7.json"), "{\"version\":2,");
    assertThat(new BaselineCache(folder, 2).of(7, () -> first)).isEqualTo(first);
  }

  @Test
  void aHarmOfItsOwnIsCountedUnlessTheLimitWasTooHigh() {
    Score harms = score(Map.of(Property.NO_HARM_OF_ITS_OWN, "lost"));
    Baselines baselines = new Baselines(false, 0.8, List.of(HOLDS, HOLDS));
    List<Finding> findings =
        List.of(
            new Finding(World.of(1), harms, baselines),
            new Finding(World.of(2), harms, baselines),
            new Finding(World.of(3), WASTES, baselines));

    assertThat(new Summary(findings, seed -> seed == 2).text())
        .contains("a limit that is too high: [2]", "harm of its own without such a limit: 1 [1]");
  }

  @Test
  void aShortQueueOrUnevenReplicasLowerTheTrueLimit() {
    TrueLimit even = TrueLimit.of(world(new ServiceProfile()));
    TrueLimit uneven = TrueLimit.of(world(new ServiceProfile().busyZone(2)));
    TrueLimit shortQueue = TrueLimit.of(world(new ServiceProfile().queue(1)));

    assertThat(even.utilization()).isBetween(0.8, 0.9);
    assertThat(even.requestsPerSecond()).isCloseTo(4 * even.utilization(), within(1e-9));
    assertThat(uneven.utilization()).isLessThan(0.7);
    assertThat(TrueLimit.of(world(new ServiceProfile().uneven(0.2))).utilization()).isLessThan(0.8);
    assertThat(shortQueue.utilization()).isLessThan(0.7);
  }

  @Test
  void aHopelessSeedIsListedAndCountsForNoAutoscaler() {
    List<Finding> findings =
        List.of(
            new Finding(World.of(1), WASTES, new Baselines(false, 0.8, List.of(HOLDS, WASTES))),
            new Finding(World.of(2), WASTES, new Baselines(true, 0, List.of(WASTES, WASTES))));

    assertThat(new Summary(findings, seed -> false).text())
        .containsPattern("of 1 seeds +optimizer +HPA at 70 % +HPA at 50 %")
        .containsPattern("failing +1 +0 +1")
        .containsPattern("settled, over the need +1.20")
        .contains("no count can rescue: [2]", "failing seeds: [1]");
  }
}
