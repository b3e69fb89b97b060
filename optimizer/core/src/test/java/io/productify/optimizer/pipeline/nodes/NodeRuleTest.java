package io.productify.optimizer.pipeline.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Examples of the cache autoscaler that this engine replaced, and the limits of the formula. */
class NodeRuleTest {

  private static NodeRule.Share share(int percentage) {
    return new NodeRule.Share(percentage, OptionalInt.empty(), OptionalInt.empty());
  }

  private static NodeRule.Share bounded(int percentage, int min, int max) {
    return new NodeRule.Share(percentage, OptionalInt.of(min), OptionalInt.of(max));
  }

  @ParameterizedTest
  @CsvSource({"10, 5", "12, 6", "14, 7", "16, 8", "18, 9", "20, 10"})
  void halfOfAGrowingPool(int nodes, int desired) {
    // A node pool that grows from 10 to 20 nodes.
    assertThat(share(50).desired(nodes)).isEqualTo(desired);
  }

  /**
   * The old documentation lists 6 replicas for 11 nodes. Its formula gives 5, so one more node
   * during an upgrade adds no replica.
   */
  @ParameterizedTest
  @CsvSource({"10, 5", "11, 5", "12, 6"})
  void aSurgeNodeOfASmallPoolAddsNoReplica(int nodes, int desired) {
    assertThat(share(50).desired(nodes)).isEqualTo(desired);
  }

  @Test
  void surgeNodesOfALargePoolAddReplicas() {
    // 100 nodes, and 10 more during an upgrade.
    assertThat(share(50).desired(100)).isEqualTo(50);
    assertThat(share(50).desired(110)).isEqualTo(55);
  }

  @ParameterizedTest
  @CsvSource({"9, 4", "11, 5", "3, 1"})
  void theShareIsRoundedDown(int nodes, int desired) {
    assertThat(share(50).desired(nodes)).isEqualTo(desired);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "1, 1", "9, 1", "10, 1", "20, 2"})
  void atLeastOneReplicaRuns(int nodes, int desired) {
    assertThat(share(10).desired(nodes)).isEqualTo(desired);
  }

  @Test
  void aHundredPercentIsOneReplicaOnEachNode() {
    assertThat(share(100).desired(37)).isEqualTo(37);
    assertThat(share(99).desired(100)).isEqualTo(99);
    assertThat(share(100).desired(Integer.MAX_VALUE)).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void theMaximumLimitsTheShare() {
    assertThat(bounded(50, 1, 5).desired(10)).isEqualTo(5);
    assertThat(bounded(50, 1, 5).desired(12)).isEqualTo(5);
    assertThat(bounded(50, 1, 5).desired(8)).isEqualTo(4);
  }

  @Test
  void belowTheMinimumNoReplicaRuns() {
    assertThat(bounded(50, 3, 9).desired(6)).isEqualTo(3);
    assertThat(bounded(50, 3, 9).desired(5)).isZero();
    assertThat(bounded(50, 3, 9).desired(0)).isZero();
    assertThat(bounded(50, 1, 9).desired(0)).isEqualTo(1);
  }

  @Test
  void theMaximumAppliesBeforeTheMinimum() {
    // At most 4, and 4 is the minimum, so 4 run.
    assertThat(bounded(100, 4, 4).desired(100)).isEqualTo(4);
  }

  @Test
  void valuesOutOfRangeAreRefused() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> share(0))
        .withMessage("percentage must be 1 to 100, was 0");
    assertThatIllegalArgumentException().isThrownBy(() -> share(101));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> bounded(50, 5, 4))
        .withMessage("max_servers must be at least min_servers 5, was 4");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> bounded(50, 0, 4))
        .withMessage("min_servers must be 1 to 499, was 0");
    assertThatIllegalArgumentException().isThrownBy(() -> bounded(50, 1, 500));
  }
}
