package io.productify.swarm.drain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.SimulatedSwarm;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeployRoomTest {

  private static final Duration HOLD = Duration.ofMinutes(10);

  private final SimulatedSwarm swarm =
      new SimulatedSwarm(
          Made.service(0).with("Spec/Labels", Map.of("swarmctl.enable", "true")),
          "aabb",
          Made.node("a"),
          Made.node("b"));

  private void set(String path, Object value) {
    swarm.deploy(swarm.service().spec().with(path, value), "");
  }

  private DeployRoom prepare() {
    DeployRoom room = DeployRoom.of(swarm.service(), swarm.now());
    room.make(swarm.service(), HOLD, swarm, swarm);
    return room;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {Parallelism: 2, Order: stop-first}  | 6
          {Parallelism: 1}                     | 5
          {Parallelism: 2, Order: start-first} | 4
          {Parallelism: 0, Order: start-first} | 4
          """)
  void theReplicasThatAnUpdateStopsRunWhenItReturns(String update, int count) {
    set("UpdateConfig", Json.parse(update).tree());

    prepare();

    assertThat(swarm.state().running(swarm.service())).isEqualTo(count);
  }

  @Test
  void aSecondRunAddsNoMoreAndTheHoldEnds() {
    assertThat(prepare().count()).isEqualTo(5);
    assertThat(prepare().count()).isEqualTo(5);

    assertThat(DeployRoom.isHeld(swarm.service(), swarm.now())).isTrue();
    assertThat(DeployRoom.isHeld(swarm.service(), swarm.now().plus(HOLD))).isFalse();
  }

  @Test
  void theMaximumHolds() {
    set("Labels/swarmctl.max_replicas", "4");

    assertThat(prepare().missing()).isEqualTo(1);
    assertThat(swarm.highestCount()).isEqualTo(4);
  }

  @Test
  void replicasThatDoNotStartFailIt() {
    swarm.startsOn = _ -> false;

    assertThatThrownBy(this::prepare).hasMessageContaining("only 4 of 5 replicas");
  }

  @Test
  void whatNoRoomCanHelpIsRefused() {
    set("UpdateConfig/Parallelism", 0);
    assertThatThrownBy(this::prepare).hasMessageContaining("stops all replicas");
    swarm.deploy(swarm.service().spec(), "paused");
    assertThatThrownBy(this::prepare).hasMessageContaining("unfinished update");
    set("Labels/swarmctl.enable", "false");
    assertThatThrownBy(this::prepare).hasMessageContaining("lacks swarmctl.enable");
    assertThat(swarm.highestCount()).isEqualTo(4);
  }
}
