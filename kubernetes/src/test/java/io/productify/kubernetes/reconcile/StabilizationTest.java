package io.productify.kubernetes.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Target;
import io.productify.strategy.stabilizer.Stabilizer;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class StabilizationTest {

  private static final Instant NOW = Instant.parse("2030-01-01T10:00:00Z");
  private static final Stabilizer.Side SIDE = new Stabilizer.Side(10, Duration.ofMinutes(15));

  private final Stabilization stabilization =
      new Stabilization(new Stabilizer.Stabilization(SIDE, SIDE));

  private int count(long generation, int planned, int replicas) {
    Autoscaler resource =
        new Autoscaler(
            new Autoscaler.Name("a", "b"),
            "",
            generation,
            "",
            new Target("a", "apps", "StatefulSet", "b"),
            Json.parse("{nodeShare: {}, maxReplicas: 50}"));
    return stabilization.observe(resource, planned, replicas, NOW).count();
  }

  @Test
  void aChangedSpecIsFollowedUntilItsCountIsApplied() {
    assertThat(count(1, 50, 50)).isEqualTo(50);
    assertThat(count(2, 46, 50)).isEqualTo(46);
    assertThat(count(2, 46, 50)).isEqualTo(46);
    assertThat(count(2, 46, 46)).isEqualTo(46);
    assertThat(count(2, 45, 46)).isEqualTo(46);
  }

  @Test
  void noToleranceKeepsACountAboveItsLimit() {
    count(1, 50, 50);
    assertThat(count(1, 50, 51)).isEqualTo(50);
  }
}
