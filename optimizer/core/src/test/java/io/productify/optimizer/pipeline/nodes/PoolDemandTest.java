package io.productify.optimizer.pipeline.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.engine.reactive.NodeNeed;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests with the default rules: 3 evaluations, a release of 60 s, a cooldown of 300 s. */
class PoolDemandTest {

  private static final Instant START = Instant.parse("2026-01-01T12:00:00Z");
  private static final PoolRules RULES = PoolRules.DEFAULT;
  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "");
  private static final ScalingTarget REPORTS = ScalingTarget.of("batch", "reports", "");

  private PoolDemand demand = PoolDemand.NONE;

  private void says(ScalingTarget target, NodeNeed.Kind kind, int replicas, int second) {
    tell(target, Optional.of(new NodeNeed(kind, replicas)), second);
  }

  private void saysNothing(ScalingTarget target, int second) {
    tell(target, Optional.empty(), second);
  }

  private void tell(ScalingTarget target, Optional<NodeNeed> need, int second) {
    demand = demand.after(target, need, START.plusSeconds(second), RULES);
  }

  private boolean wantedAt(int second) {
    return demand.wanted(START.plusSeconds(second), RULES);
  }

  private int shortfallAt(int second) {
    return demand.shortfallReplicas(START.plusSeconds(second), RULES);
  }

  @Test
  void noNodeIsNeededAtFirst() {
    assertThat(wantedAt(0)).isFalse();
    assertThat(shortfallAt(0)).isZero();
  }

  @Test
  void aRejectedAllocationCountsAtOnce() {
    says(SHOP, NodeNeed.Kind.REJECTED, 2, 0);
    assertThat(wantedAt(0)).isTrue();
    assertThat(shortfallAt(0)).isEqualTo(2);
  }

  @Test
  void aStuckAllocationCountsAfterThreeEvaluationsInARow() {
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 0);
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 30);
    assertThat(wantedAt(30)).isFalse();
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 60);
    assertThat(wantedAt(60)).isTrue();
  }

  @Test
  void anEvaluationWithoutTheNeedResetsTheCount() {
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 0);
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 30);
    saysNothing(SHOP, 60);
    says(SHOP, NodeNeed.Kind.PENDING_STUCK, 1, 90);
    assertThat(wantedAt(90)).isFalse();
  }

  @Test
  void theShortfallIsTheSumOfAllApplications() {
    says(SHOP, NodeNeed.Kind.AT_MAX, 3, 0);
    says(REPORTS, NodeNeed.Kind.REJECTED, 2, 1);
    assertThat(shortfallAt(1)).isEqualTo(5);
    saysNothing(SHOP, 30);
    assertThat(shortfallAt(30)).isEqualTo(2);
  }

  @Test
  void theSignalIsLowered60SecondsAfterTheLastNeed() {
    says(SHOP, NodeNeed.Kind.REJECTED, 2, 0);
    saysNothing(SHOP, 30);
    assertThat(wantedAt(59)).isTrue();
    assertThat(shortfallAt(59)).isZero();
    assertThat(wantedAt(60)).isFalse();
  }

  @Test
  void theSignalStaysRaisedWhileNodesAreNeeded() {
    for (int second = 0; second <= 600; second += 30) {
      says(SHOP, NodeNeed.Kind.REJECTED, 1, second);
      assertThat(wantedAt(second)).isTrue();
    }
  }

  @Test
  void theSignalIsRaisedAgainAfter300SecondsAtTheEarliest() {
    says(SHOP, NodeNeed.Kind.REJECTED, 1, 0);
    saysNothing(SHOP, 30);
    saysNothing(SHOP, 100);
    says(SHOP, NodeNeed.Kind.REJECTED, 1, 299);
    assertThat(wantedAt(299)).isFalse();
    assertThat(shortfallAt(299)).isZero();
    says(SHOP, NodeNeed.Kind.REJECTED, 1, 300);
    assertThat(wantedAt(300)).isTrue();
    assertThat(demand.risen()).contains(START.plusSeconds(300));
  }

  @Test
  void anApplicationWithoutEvaluationsIsForgottenAfterTenMinutes() {
    says(SHOP, NodeNeed.Kind.REJECTED, 1, 0);
    assertThat(wantedAt(600)).isTrue();
    assertThat(wantedAt(601)).isFalse();
  }

  @Test
  void anApplicationAtItsHighestCountHasNoPendingWork() {
    says(SHOP, NodeNeed.Kind.AT_MAX, 1, 0);
    assertThat(demand.pending(START, RULES)).isFalse();
    says(REPORTS, NodeNeed.Kind.PENDING_STUCK, 1, 0);
    assertThat(demand.pending(START, RULES)).isTrue();
    assertThat(demand.pending(START.plusSeconds(601), RULES)).isFalse();
  }

  @Test
  void rulesOutOfRangeAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PoolRules(0, Duration.ZERO, Duration.ZERO, Duration.ZERO))
        .withMessage("pending cycles must be at least 1, was 0");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> new PoolRules(1, Duration.ofSeconds(-1), Duration.ZERO, Duration.ZERO));
  }
}
