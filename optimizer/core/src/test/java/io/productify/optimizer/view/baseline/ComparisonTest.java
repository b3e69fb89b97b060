package io.productify.optimizer.view.baseline;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.plan.engine.policy.Limits;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Steps of an hour, so that replica-hours are sums of counts. */
class ComparisonTest {

  private static Comparison of(double... demand) {
    return new Comparison(demand, 3600, new Limits(1, 10), 0);
  }

  @Test
  void aStepWithoutLoadCountsNeitherItsReplicasNorAsServed() {
    Comparison.Result result = of(2, Double.NaN, 6).of("ours", new double[] {3, 100, 4});

    assertThat(result.replicaHours()).isEqualTo(7);
    assertThat(result.served()).isEqualTo(75);
  }

  @ParameterizedTest
  @CsvSource({"0, 1", "3, 3", "3.01, 4", "50, 10"})
  void theFixedCountCoversThePeakWithinTheLimits(double peak, double count) {
    assertThat(of(0, peak).fixedCount().replicas()).containsOnly(count);
  }

  /** Only a rule that keeps its replicas half idle has four of them when the load doubles. */
  @Test
  void aStricterLevelChoosesADearerRule() {
    assertThat(of(2, 2, 4).bestRule(75).replicas()).containsExactly(2, 2, 2);
    assertThat(of(2, 2, 4).bestRule(99).replicas()).containsExactly(2, 4, 4);
  }

  @Test
  void ifNoRuleReachesTheLevelTheOneThatServesMostIsBest() {
    assertThat(of(1, 1, 10).bestRule(99).name()).endsWith("target=0.2");
  }
}
