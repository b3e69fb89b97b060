package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.simulation.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every fourth replica waits for a node. The forecast of a daily rise is early by up to five
 * minutes anyway.
 */
class NodesOnDemandTest {

  @ParameterizedTest
  @ValueSource(ints = {210, 480})
  @Tag("slow")
  @Tag("nightly")
  void theDailyRiseLosesNothingFromTheThirdDayOn(int nodeSeconds) {
    Run shop =
        new Scenario()
            .onKubernetes()
            .startup(30)
            .nodes(4, nodeSeconds)
            .load(second -> 20 + 100 * open(Math.floorMod(second, 86_400) - 3600))
            .history("3d")
            .with(Fault.RESTART.lasting("1m").at("40h"))
            .start();
    List<Timeline> mornings = new ArrayList<>();
    for (int day = 0; day < 3; day++) {
      shop.play(day == 0 ? "50m" : "1425m");
      mornings.add(shop.play("15m"));
    }

    assertThat(mornings.get(2).lost()).as("%s", mornings.get(2)).isZero();
    assertThat(mornings.get(2).lastDecision().parameters().startupDelaySteps() * 15)
        .isBetween(nodeSeconds + 30, nodeSeconds + 90);
  }

  /** It opens within two minutes, and closes slowly. */
  private static double open(long second) {
    return Math.max(0, Math.min(1, Math.min(second / 120.0, 6 - second / 3600.0)));
  }
}
