package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A service with a minimum of 0, behind a proxy that holds requests and counts their wait. */
@Tag("slow")
class ScaleToZeroTest {

  private static final int PERIOD_SECONDS = 1200;
  private static final int BUSY_SECONDS = 180;
  private static final int STEPS_OF_A_MINUTE = 4;

  /** Requests come in the first three of each 20 minutes. */
  private static Scenario visited(double rate, String idleTime) {
    return new Scenario()
        .service(new ServiceProfile().queue(ServiceProfile.UNBOUNDED).timeout(120).held())
        .load(second -> second >= 0 && second % PERIOD_SECONDS < BUSY_SECONDS ? rate : 0)
        .limits(0, 10)
        .earlierCount(0)
        .startup(30)
        .withDeployments()
        .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 12)
        .policy(Parameter.LEARN_CAPACITY, false)
        .policy(Parameter.IDLE_TIME, idleTime);
  }

  @ParameterizedTest
  @CsvSource({"0.05, 99.9, true", "1, 99.9, true", "1, 0, true", "1, 99.9, false"})
  void aTrickleGetsOneReplicaAndLosesNothing(double rate, double serviceLevel, boolean typed) {
    Run run =
        visited(rate, "5m")
            .policy(Parameter.SERVICE_LEVEL, serviceLevel)
            .policy(Parameter.LEARN_CAPACITY, !typed)
            .start();

    for (int wakeUp = 0; wakeUp < 3; wakeUp++) {
      Timeline visit = run.play("20m");

      assertThat(visit.lost()).as("%s", visit).isZero();
      assertThat(Collections.max(visit.counts())).as("%s", visit).isEqualTo(1);
      assertThat(visit.lastCount()).as("%s", visit).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"2m, 2", "10m, 10"})
  void theLastReplicaStaysForTheIdleTime(String idleTime, int minutes) {
    Timeline visit = visited(1, idleTime).start().play("20m");

    int lastRequest = BUSY_SECONDS / 60 * STEPS_OF_A_MINUTE;
    assertThat(visit.counts().lastIndexOf(1) + 1 - lastRequest)
        .as("%s", visit)
        .isBetween(minutes * STEPS_OF_A_MINUTE, (minutes + 1) * STEPS_OF_A_MINUTE);
  }

  @ParameterizedTest
  @CsvSource({"1", "8"})
  void clientsThatRetryDuringTheStartLoseNothingAndGetFewReplicas(double rate) {
    ServiceProfile impatient =
        new ServiceProfile().queue(ServiceProfile.UNBOUNDED).timeout(30).retries(3).held();

    Timeline visit = visited(rate, "5m").service(impatient).start().play("20m");

    assertThat(visit.lost()).as("%s", visit).isZero();
    assertThat(Collections.max(visit.counts())).as("%s", visit).isLessThanOrEqualTo(3);
    assertThat(visit.lastCount()).as("%s", visit).isZero();
  }

  @Test
  void aLoadBeyondOneReplicaGetsThoseOfItsRate() {
    Timeline visit = visited(18, "5m").start().play("20m");

    assertThat(visit.lost()).as("%s", visit).isZero();
    assertThat(Collections.max(visit.counts())).as("%s", visit).isGreaterThanOrEqualTo(2);
    assertThat(visit.lastCount()).as("%s", visit).isZero();
  }

  @Test
  void theReasonOfAStartNamesTheHeldRequests() {
    assertThat(ShortReason.of(visited(1, "5m").start().play("45s").lastDecision()))
        .isEqualTo("Scaling 0 → 1: requests wait for a replica, or have just come");
  }

  @Test
  void aPauseStartsNoReplica() {
    Timeline visit = visited(1, "5m").policy(Parameter.PAUSE_SCALE_UP, true).start().play("5m");

    assertThat(visit.counts()).containsOnly(0);
  }
}
