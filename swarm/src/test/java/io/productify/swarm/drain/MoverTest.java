package io.productify.swarm.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.swarm.Made;
import io.productify.swarm.SimulatedSwarm;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.DockerFailure;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Event;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves with the default times: 120 s for a start, and 20 s for the proxy. */
class MoverTest {

  private final List<String> lines = new ArrayList<>();
  private final List<Event> events = new ArrayList<>();

  /** The end of a process, which runs no further line. */
  private static final class Killed extends Error {}

  /** What may happen at one call to Docker. */
  enum Fault {
    ELECTION,
    LOST_ANSWER,
    LONG_OUTAGE,
    SIGTERM,
    KILL_BEFORE,
    KILL_AFTER
  }

  private static SimulatedSwarm swarm(String places) {
    return new SimulatedSwarm(Made.service(0), places);
  }

  private Mover mover(SimulatedSwarm swarm) {
    return new Mover(
        swarm,
        new Mover.Timing(Duration.ofSeconds(120), Duration.ofSeconds(20), swarm),
        new Log(lines::add),
        events::add);
  }

  private static Move drainOfA(SimulatedSwarm swarm) {
    return Move.drain(swarm.node("a"), swarm.state(), Signals.NONE, swarm.now());
  }

  private static void assertRestored(SimulatedSwarm swarm, int count, String what) {
    swarm.sleep(Duration.ofSeconds(5));
    Cluster cluster = swarm.state();
    assertThat(swarm.service().replicas()).as(what).isEqualTo(count);
    assertThat(cluster.running(swarm.service())).as(what).isEqualTo(count);
    assertThat(swarm.fewestKnown()).as("replicas in the proxy, %s", what).isEqualTo(count);
    assertThat(cluster.nodes())
        .as(what)
        .allMatch(node -> Move.notedOn(node).isEmpty() && !node.availability().equals("pause"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"a", "aa", "abc", "aaabbc"})
  void theProxyKnowsAllWantedReplicasAtEveryMomentOfADrain(String places) {
    for (int phase = 0; phase < 15; phase++) {
      SimulatedSwarm swarm = swarm(places);
      swarm.sleep(Duration.ofSeconds(phase));

      mover(swarm).run(drainOfA(swarm), "a");

      assertRestored(swarm, places.length(), "phase " + phase);
      assertThat(swarm.node("a").isDrained()).isTrue();
    }
    assertThat(events)
        .hasSize(15)
        .allMatch(
            event -> event.kind().equals("drain") && event.text().startsWith("done: shop_web"));
  }

  @ParameterizedTest
  @EnumSource
  void afterAFaultAtAnyStepCountsAndNodesAreRestored(Fault fault) {
    Random random = new Random(fault.name().hashCode());
    for (boolean drains : new boolean[] {true, false}) {
      String places =
          (drains ? "a" : "aaaaa")
              + random
                  .ints(random.nextInt(3), 'a', 'd')
                  .mapToObj(Character::toString)
                  .collect(Collectors.joining());
      SimulatedSwarm undisturbed = swarm(places);
      Move move =
          drains
              ? drainOfA(undisturbed)
              : Move.rebalance(undisturbed.service(), undisturbed.state(), Made.NOW).orElseThrow();
      mover(undisturbed).run(move, "a");
      for (int step = 0; step < undisturbed.calls(); step++) {
        String what = "%s at call %d of %s".formatted(fault, step, move);
        SimulatedSwarm swarm = swarm(places);
        Mover mover = mover(swarm);
        inject(fault, step, swarm, mover);

        Throwable thrown = catchThrowable(() -> mover.run(move, "a"));
        if (fault == Fault.ELECTION || fault == Fault.LOST_ANSWER) {
          assertThat(thrown).as(what).isNull();
        } else if (fault != Fault.SIGTERM) {
          assertThat(thrown).as(what).isInstanceOfAny(Killed.class, Failure.class);
          swarm.sleep(Duration.ofSeconds(fault == Fault.LONG_OUTAGE ? 200 : 11));
          mover(swarm).recover(swarm.state());
        }

        assertRestored(swarm, places.length(), what);
        assertThat(swarm.highestCount())
            .as(what)
            .isLessThanOrEqualTo(move.surges().get(0).raised());
        if (thrown == null || fault == Fault.SIGTERM) {
          assertThat(swarm.node("a").isDrained()).as(what).isEqualTo(drains && thrown == null);
        }
      }
    }
  }

  private static void inject(Fault fault, int step, SimulatedSwarm swarm, Mover mover) {
    Runnable action =
        switch (fault) {
          case ELECTION -> () -> swarm.outage(Duration.ofSeconds(3));
          case LONG_OUTAGE -> () -> swarm.outage(Duration.ofSeconds(200));
          case SIGTERM -> mover::stop;
          case LOST_ANSWER ->
              () -> {
                throw new DockerFailure("Docker does not respond");
              };
          case KILL_BEFORE, KILL_AFTER ->
              () -> {
                throw new Killed();
              };
        };
    IntConsumer atTheStep =
        call -> {
          if (call == step) {
            action.run();
          }
        };
    if (fault == Fault.LOST_ANSWER || fault == Fault.KILL_AFTER) {
      swarm.afterCall = atTheStep;
    } else {
      swarm.beforeCall = atTheStep;
    }
  }

  @Test
  void aReplicaThatStartsNowhereElseIsTakenBackAndEachFailureDoublesTheWait() {
    SimulatedSwarm swarm = swarm("a");
    swarm.startsOn = "a"::equals;

    for (int minutes : new int[] {10, 20, 40, 80}) {
      assertThatThrownBy(() -> mover(swarm).run(drainOfA(swarm), "a"))
          .hasMessage("the additional replicas do not run after 120 s; it is undone");
      assertThatThrownBy(() ->
              Backoff.requireOver(swarm.node("a"), swarm.now().plusSeconds(60L * minutes - 2)))
          .hasMessageContaining("--label-rm swarmctl.backoff a");
      Backoff.requireOver(swarm.node("a"), swarm.now().plusSeconds(60L * minutes));
      assertRestored(swarm, 1, minutes + " minutes");
    }
    assertThat(swarm.highestCount()).isEqualTo(2);
    assertThat(swarm.node("a").takesTasks()).isTrue();
  }

  /** Swarm would keep one task of each node: also those that do not start. */
  @Test
  void aCountThatCannotGoBackYetKeepsItsOriginalAndAllowsNoOtherMove() {
    SimulatedSwarm swarm = swarm("aa");
    swarm.startsOn = "a"::equals;
    Mover mover = mover(swarm);

    assertThatThrownBy(() -> mover.run(drainOfA(swarm), "a"))
        .hasMessageContainingAll("do not run", "the move is not over", "shop_web 2 -> 4 -> 2");
    assertThat(swarm.node("a").takesTasks()).isTrue();
    int calls = swarm.calls();
    mover.recover(swarm.state());
    assertThat(swarm.calls()).as("while nothing can be done").isEqualTo(calls);
    assertThat(lines).last().asString().contains("warning", "shop_web 2 -> 4 -> 2");
    assertThatThrownBy(() -> drainOfA(swarm)).hasMessageContaining("only 2 of 4 replicas");

    swarm.startsOn = node -> true;
    swarm.sleep(Duration.ofSeconds(3));
    assertThatThrownBy(() -> mover.run(drainOfA(swarm), "a")).hasMessageContaining("not undone");
    mover.recover(swarm.state());
    assertRestored(swarm, 2, "after the start");
    assertThat(swarm.highestCount()).isEqualTo(4);
  }

  @Test
  void aCountThatSomebodySetsDuringAMoveStays() {
    SimulatedSwarm swarm = swarm("a");
    swarm.beforeCall =
        call -> {
          if (call == 20) {
            swarm.deploy(swarm.service().withReplicas(5).spec(), "");
          }
        };

    assertThatThrownBy(() -> mover(swarm).run(drainOfA(swarm), "a"))
        .hasMessage("shop_web was changed meanwhile; it is undone");
    assertThat(swarm.service().replicas()).isEqualTo(5);
    assertThat(swarm.node("a").takesTasks()).isTrue();
  }

  @Test
  void aMoveWithALivingOwnerIsLeftAlone() {
    SimulatedSwarm swarm = swarm("a");
    swarm.beforeCall = call -> mover(swarm).recover(swarm.state());

    mover(swarm).run(drainOfA(swarm), "a");

    assertThat(lines).noneMatch(line -> line.contains("abandoned"));
  }

  @Test
  void aStuckMoveEndsAfterAnHourAndRemovesNoReplica() {
    SimulatedSwarm swarm = swarm("aa");
    swarm.startsOn = "a"::equals;
    assertThatThrownBy(() -> mover(swarm).run(drainOfA(swarm), "a"))
        .hasMessageContaining("not over");

    swarm.sleep(Duration.ofMinutes(59));
    mover(swarm).recover(swarm.state());
    assertThat(Move.notedOn(swarm.node("a"))).isPresent();
    swarm.sleep(Duration.ofMinutes(1));
    mover(swarm).recover(swarm.state());

    assertThat(Move.notedOn(swarm.node("a"))).isEmpty();
    assertThat(swarm.fewestKnown()).isEqualTo(2);
    assertThat(lines).last().asString().contains("given up", "shop_web 2 -> 4 -> 2");
  }
}
