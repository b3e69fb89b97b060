package io.productify.optimizer.pipeline.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeUsageSource;
import io.productify.optimizer.load.NodeUsageSource.NodeUsage;
import io.productify.optimizer.pipeline.nodes.ScaleInCheck.Answer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeScaleInTest {

  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");
  private static final ScaleInCheck.Rules RULES =
      new ScaleInCheck.Rules(Duration.ofMinutes(10), Duration.ofMinutes(5), 1, 65);
  private static final NodeUsageSource THREE =
      (pool, now) ->
          CompletableFuture.completedFuture(
              Map.of(
                  "a", NodeUsage.of(30, 100),
                  "b", NodeUsage.of(30, 100),
                  "c", NodeUsage.of(30, 100)));

  private static NodeScaleIn of(NodeUsageSource source) {
    return new NodeScaleIn(new NodeDemand(PoolRules.DEFAULT, (book, pool) -> {}), source, RULES);
  }

  private static Answer ask(NodeScaleIn scaleIn, String pool, Instant now) {
    return scaleIn.answer(pool, "a", now).toCompletableFuture().join();
  }

  @Test
  void ofTwoQuestionsInARowOnlyTheFirstIsApproved() {
    NodeScaleIn scaleIn = of(THREE);
    assertThat(ask(scaleIn, "default", NOW)).isEqualTo(new Answer(true, "safe"));
    assertThat(ask(scaleIn, "default", NOW.plusSeconds(299)))
        .isEqualTo(new Answer(false, "scale-in cooldown"));
    assertThat(ask(scaleIn, "default", NOW.plusSeconds(300)).approved()).isTrue();
  }

  @Test
  void eachPoolHasItsOwnCooldown() {
    NodeScaleIn scaleIn = of(THREE);
    assertThat(ask(scaleIn, "default", NOW).approved()).isTrue();
    assertThat(ask(scaleIn, "gpu", NOW).approved()).isTrue();
  }

  @Test
  void memoryThatCannotBeReadIsANo() {
    NodeUsageSource down =
        (pool, now) ->
            CompletableFuture.failedFuture(
                new MetricsUnavailableException("down", List.of("nomad_client_host_memory_used")));
    assertThat(ask(of(down), "default", NOW))
        .isEqualTo(new Answer(false, "the memory of the nodes cannot be read"));
  }
}
