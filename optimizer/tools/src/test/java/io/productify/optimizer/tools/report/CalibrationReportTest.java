package io.productify.optimizer.tools.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.tools.report.CalibrationReport.WithinLatency;
import io.productify.optimizer.tools.report.survey.Calibration;
import io.productify.optimizer.tools.report.survey.LoadUnit;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import io.productify.optimizer.view.advice.Platform;
import org.junit.jupiter.api.Test;

class CalibrationReportTest {

  private static Calibration replica(Platform platform, boolean overloaded) {
    return new Calibration(
        "by its name",
        platform,
        LoadUnit.REQUESTS,
        7,
        new LatencyCapacity(50, overloaded),
        overloaded ? null : new Calibration.Estimate(87.5, "70 % of their CPU request"),
        overloaded ? "its responses get slower" : "",
        new Setting(45, "the median of its scale-ups"));
  }

  @Test
  void aRateThatOverloadedAReplicaIsStatedWithRoom() {
    assertThat(new CalibrationReport("shop", replica(Platform.SWARM, true), null).policy())
        .containsExactly(
            "swarmctl.requests_per_second_per_replica: \"45\"", "swarmctl.startup_delay: \"45s\"");
  }

  @Test
  void anEstimateHasItsCondition() {
    assertThat(new CalibrationReport("shop", replica(Platform.KUBERNETES, false), null).policy())
        .containsExactly(
            "# Only if a load test confirms that one replica serves that rate well:",
            "load.parameters.requests_per_second_per_replica: 87",
            "load.parameters.startup_delay: \"45s\"");
  }

  @Test
  void theLowerOfTwoMeasuredLimitsIsStated() {
    assertThat(withLatency(new LatencyCapacity(40, true), "").policy())
        .startsWith("latency_ms = 200", "requests_per_second_per_replica = 40");
    assertThat(withLatency(new LatencyCapacity(60, true), "").policy())
        .startsWith("latency_ms = 200", "requests_per_second_per_replica = 45");
  }

  @Test
  void bucketsThatCannotTellGiveARangeAndTheBoundToAdd() {
    assertThat(withLatency(new LatencyCapacity(40, false, 70), "add a bound").text())
        .contains("within 200 ms: 40 to 70; add a bound\n");
  }

  private static CalibrationReport withLatency(LatencyCapacity capacity, String missingBound) {
    return new CalibrationReport(
        "shop", replica(Platform.NOMAD, true), new WithinLatency(200, capacity, missingBound));
  }
}
