package io.productify.optimizer.view.baseline;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Expected counts are worked out by hand from Kubernetes' documentation: {@code ceil(current *
 * metric / target)} unless the ratio is within 0.1 of 1, and the highest of five minutes on the way
 * down.
 */
class PodAutoscalerTest {

  private static PodAutoscaler at70Percent() {
    return new PodAutoscaler(NamedSettings.parse("hpa"));
  }

  @ParameterizedTest(name = "10 pods at {0} of their capacity become {1}")
  @CsvSource({
    // 10 * 0.9 / 0.7 = 12.86
    "0.9, 13",
    // 10 * 0.35 / 0.7
    "0.35, 5",
    // a ratio of 1.0993 and of 0.9007 is tolerated, of 1.1014 not: 11.01
    "0.7695, 10",
    "0.6305, 10",
    "0.771, 12",
  })
  void scalesByTheRatioBeyondTheTolerance(double utilization, int expected) {
    assertThat(at70Percent().decide(Snapshots.at(0, 10, 10 * utilization))).hasValue(expected);
  }

  @Test
  void fallsToTheHighestRecommendationOfFiveMinutes() {
    PodAutoscaler pods = at70Percent();
    assertThat(pods.decide(Snapshots.at(0, 10, 9))).hasValue(13);
    assertThat(pods.decide(Snapshots.at(60, 13, 4.9)))
        .as("7 is asked for, 13 still stands")
        .hasValue(13);
    assertThat(pods.decide(Snapshots.at(120, 13, 3.5))).hasValue(13);
    assertThat(pods.decide(Snapshots.at(300, 13, 3.5))).as("to the second").hasValue(13);
    assertThat(pods.decide(Snapshots.at(301, 13, 3.5))).as("the 7 of second 60").hasValue(7);
    assertThat(pods.decide(Snapshots.at(361, 7, 2.8))).as("the 5 of second 120").hasValue(5);
  }

  @Test
  void anOlderRecommendationRaisesNothing() {
    PodAutoscaler pods = at70Percent();
    pods.decide(Snapshots.at(0, 10, 9));
    assertThat(pods.decide(Snapshots.at(60, 10, 6.3))).as("10 pods were never 13").hasValue(10);
  }

  @Test
  void podsThatStartAreLeftAloneWhereTheReadyOnesAreWithinTheTolerance() {
    Snapshot starting = new Snapshot(0, 10, 7, 14, 0, 0);
    assertThat(at70Percent().decide(starting)).hasValue(14);
  }

  @Test
  void aMetricThatIsMissingChangesNothing() {
    assertThat(at70Percent().decide(Snapshots.at(0, 10, Double.NaN))).isEmpty();
  }

  @Test
  void refusesSettingsThatCannotBe() {
    assertThatThrownBy(() -> new PodAutoscaler(NamedSettings.parse("hpa:tolerance=-0.1")))
        .hasMessageContaining("tolerance must be a number from 0 to 100");
  }
}
