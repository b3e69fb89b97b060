package io.productify.optimizer.tools.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import org.junit.jupiter.api.Test;

/** Expected values are worked out by hand from the formulas; the load is in replicas. */
class ElasticityTest {

  private static Elasticity elasticity(double[] load, int... replicas) {
    double[] all = new double[load.length + 1];
    System.arraycopy(load, 0, all, 1, load.length);
    return Elasticity.of(PlayedTraces.of(60, all, 1), replicas);
  }

  @Test
  void missingAndSurplusReplicasAreSharesOfTheNeededOnes() {
    // 4, 4, 2 and 5 are needed: 1 of 4 is missing, then 2 of 4 and 1 of 2 are too many.
    Elasticity measured = elasticity(new double[] {3.2, 4, 1.5, 5}, 3, 6, 3, 5);
    assertThat(measured.underProvisioningAccuracy()).isEqualTo(100 * 0.25 / 4, within(1e-9));
    assertThat(measured.overProvisioningAccuracy()).isEqualTo(100 * (0.5 + 0.5) / 4, within(1e-9));
    assertThat(measured.underProvisioningTimeshare()).isEqualTo(25, within(1e-9));
    assertThat(measured.overProvisioningTimeshare()).isEqualTo(50, within(1e-9));
  }

  @Test
  void instabilityCountsTheStepsInWhichTheReplicasMoveAgainstTheNeed() {
    // The need: same, up, down, same, down. The replicas: up, up, same, down, down.
    Elasticity measured = elasticity(new double[] {2, 2, 3, 2, 2, 1}, 2, 3, 4, 4, 3, 2);
    assertThat(measured.instability())
        .as("the second step and the fourth, of six")
        .isEqualTo(100 * 2 / 6.0, within(1e-9));
  }

  @Test
  void stepsWithoutLoadAreLeftOut() {
    Elasticity measured = elasticity(new double[] {2, 0, Double.NaN, 2}, 1, 9, 9, 2);
    assertThat(measured.underProvisioningTimeshare()).isEqualTo(50, within(1e-9));
    assertThat(measured.overProvisioningTimeshare()).isZero();
    assertThat(measured.instability()).as("from 1 to 2 while the need stays").isEqualTo(50);
  }

  @Test
  void withoutAnyLoadThereIsNothingToMeasure() {
    assertThat(elasticity(new double[] {0, 0}, 1, 2).instability()).isNaN();
  }
}
