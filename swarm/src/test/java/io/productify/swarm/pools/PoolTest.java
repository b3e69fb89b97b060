package io.productify.swarm.pools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.Made;
import io.productify.swarm.docker.Cluster;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PoolTest {

  private static final Pool POOL =
      new Pool("default", URI.create("http://heat"), Optional.empty(), Duration.ofSeconds(100));

  private static Cluster of(Json... nodes) {
    return Made.cluster(Made.service(0), List.of(), nodes);
  }

  private static Json joined(String name, int seconds) {
    return Made.node(name).with("CreatedAt", Made.NOW.plusSeconds(seconds).toString());
  }

  @ParameterizedTest(name = "{0} orders, newest node at {1} s: {2} s")
  @CsvSource({"1, -1, 100", "2, -1, 200", "9, -1, 800", "9, 1, 100"})
  void ordersWithoutAMachineAreRepeatedMoreAndMoreSlowly(int tries, int joined, int wait) {
    String order = Json.of(Map.of("at", Made.NOW.toEpochMilli(), "tries", tries)).toString();
    Cluster cluster =
        of(
            joined("a", joined),
            Made.node("m")
                .with("Spec/Role", "manager")
                .with("Spec/Labels/" + POOL.orderLabel(), order));

    assertThat(POOL.mayOrder(cluster, Made.NOW.plusSeconds(wait - 1))).isFalse();
    assertThat(POOL.mayOrder(cluster, Made.NOW.plusSeconds(wait))).isTrue();
  }

  @Test
  void theVictimIsTheOldestWorkerOfThePoolThatWasNotGivenBack() {
    Json down = Made.node("down").with("Status/State", "down");
    Cluster cluster =
        of(
            Made.node("other").with("Spec/Labels/pool", "gpu"),
            down.with("Spec/Availability", "drain")
                .with("Spec/Labels/swarmctl.departure", "returned"),
            joined("young", -100),
            joined("old", -500));

    assertThat(RemovalChecks.victim(POOL, cluster, Made.NOW).name()).isEqualTo("old");
    assertThatThrownBy(() -> RemovalChecks.victim(POOL, cluster, Made.NOW.minusSeconds(1)))
        .hasMessageContaining("just grown");
    assertThatThrownBy(() ->
            RemovalChecks.victim(POOL, of(Made.node("m").with("Spec/Role", "manager")), Made.NOW))
        .hasMessageContaining("manager");
    assertThatThrownBy(() -> RemovalChecks.victim(POOL, of(down, joined("old", -500)), Made.NOW))
        .hasMessageContaining("is down");
    Json poweredOff = down.with("Spec/Availability", "drain");
    assertThatThrownBy(
            () -> RemovalChecks.victim(POOL, of(poweredOff, joined("old", -500)), Made.NOW))
        .hasMessageContaining("is down");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "{a:{}}",
        "{a:{scale_out_url:'ftp://hush'}}",
        "{a:{scale_out_url:'http://h/?hush hush'}}",
        "{a:{scale_out_url:'http://hush',cooldown:5}}",
        "{a:{scale_out_url:'http://hush',cooldown_seconds:0}}"
      })
  void aWrongFileIsRefusedWithoutShowingASignedUrl(String file) {
    assertThatThrownBy(() -> Pool.parse(file))
        .isInstanceOf(Failure.class)
        .hasMessageContaining("scale_out_url")
        .hasMessageNotContaining("hush");
  }
}
