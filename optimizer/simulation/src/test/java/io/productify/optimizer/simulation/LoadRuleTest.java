package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.control.LoadRule;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.outage.LoadRules;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.OptionalInt;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The optimizer stops, and 100 requests/s double. A full replica serves 16, and goes on working for
 * clients that have timed out and retry twice.
 */
@Tag("slow")
class LoadRuleTest {

  private static final int STOP_SECONDS = 1800;
  private static final int STEPS = 120;

  private static Scenario doubling(int riseSeconds, long seed) {
    return new Scenario()
        .seed(seed)
        .service(
            new ServiceProfile()
                .queue(ServiceProfile.UNBOUNDED)
                .timeout(5)
                .retries(2)
                .worksForLeftClients(true))
        .load(
            second -> 100 * (1 + Math.clamp((second - STOP_SECONDS) / (double) riseSeconds, 0, 1)))
        .limits(1, 100)
        .earlierCount(9)
        .startup(30)
        .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14);
  }

  /** Plays half an hour in which only the rule acts, on the counted rate of the last step. */
  private static Timeline byTheRule(Scenario scenario) {
    Run run = scenario.start();
    LoadRule rule = LoadRules.of(run.play(STOP_SECONDS + "s").lastDecision(), "load").orElseThrow();
    Timeline timeline = new Timeline();
    double counted = 0;
    for (int i = 0; i < STEPS; i++) {
      int needed = rule.count(counted);
      Step step =
          run.simulation()
              .step(scenario.agent(now -> OptionalInt.of(Math.max(now.asked(), needed))));
      timeline.add(step);
      counted = step.traffic().counted().requests();
    }
    return timeline;
  }

  @Test
  void theNoiseOfASteadyLoadRaisesNothing() {
    Decision last = doubling(600, 1).limits(1, 8).start().play("1500s").lastDecision();
    LoadRule rule = LoadRules.of(last, "load").orElseThrow();
    double load = last.load().orElseThrow().collected().load().latest();

    assertThat(load / 8).as("over 80 % of 14").isGreaterThan(11.2);
    assertThat(1.03 * load / rule.perReplica()).isBetween(7.0, 8.0);
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void aRiseOfTenMinutesLosesNothing(long seed) {
    Timeline timeline = byTheRule(doubling(600, seed));

    assertThat(timeline.lost()).as("%s", timeline).isZero();
    // 200 requests/s at 80 % of 14 need 18, and the highest step of the noise a few more.
    assertThat(timeline.lastCount()).as("%s", timeline).isBetween(18, 21);
  }

  @ParameterizedTest
  @CsvSource({"1", "2", "3"})
  void theRetriesAfterAJumpAtMostTripleTheCount(long seed) {
    Timeline timeline = byTheRule(doubling(1, seed));

    assertThat(timeline.lastCount()).as("%s", timeline).isBetween(18, 3 * 21);
    assertThat(timeline.good()).as("%s", timeline).isGreaterThan(0.9);
  }
}
