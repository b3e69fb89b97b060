package io.productify.optimizer.plan.reason;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.source.Orchestrator;
import java.util.List;
import java.util.OptionalDouble;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica serves 20 requests a second, each in 100 ms, and has served 25. */
class LimitAdviceTest {

  private static LimitAdvice advice(OptionalDouble cpuShare, ResourceUse... exported) {
    return new PresentUse(20, 0.1, cpuShare, List.of(exported)).advice(25).orElseThrow();
  }

  private static ResourceUse threads(double limit) {
    return new ResourceUse("threads", limit, new double[] {2, Double.NaN, 2}, true);
  }

  /** At 70 % it serves 70 a second, so 7 are in progress, and their root is 2.6. */
  @Test
  void cpuIsAdvisedWithTheWorkersThatItNeeds() {
    LimitAdvice advice = advice(OptionalDouble.of(0.2), threads(200));

    assertThat(advice.sentence(Orchestrator.NOMAD, 8, advice.replicas(200)))
        .contains(
            "the line max_cpu_utilization = 70 would save about 63 % of the replicas, but add it only if nothing else, such as a pool of workers or connections, is full below that CPU (about 10 requests at once)");
  }

  @Test
  void aPoolThatIsFullBelowThatCpuIsAdvisedInstead() {
    LimitAdvice advice = advice(OptionalDouble.of(0.2), threads(4));

    assertThat(advice.line(Orchestrator.NOMAD)).isEqualTo("concurrency_per_replica = 4");
    assertThat(advice.load()).isBetween(20.0, 0.9 * 40);
    assertThat(advice.condition()).contains("CPU", "connections", "before all threads are busy");
  }

  @Test
  void aResourceThatHoldsNoRequestsBecomesARateToTest() {
    LimitAdvice advice =
        advice(OptionalDouble.of(0.1), new ResourceUse("event loop", 1, new double[] {0.2}, false));

    assertThat(advice.key()).isEqualTo("requests_per_second_per_replica");
    assertThat(advice.load()).isBetween(25.0, 90.0);
    assertThat(advice.condition()).startsWith("a load test");
  }

  @Test
  void withoutAKnownLimitARateIsAdvisedForALoadTest() {
    LimitAdvice advice = advice(OptionalDouble.of(0), threads(Double.NaN));

    assertThat(advice.line(Orchestrator.NOMAD)).isEqualTo("requests_per_second_per_replica = 37");
    assertThat(advice.condition()).startsWith("a load test");
  }

  @ParameterizedTest
  @ValueSource(doubles = {0, Double.NaN, Double.POSITIVE_INFINITY})
  void withoutRequestsOrReplicasThereIsNoAdvice(double rate) {
    assertThat(new PresentUse(rate, 0.1, OptionalDouble.of(0.2), List.of()).advice(25)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"2, 2, false", "2, 3, false", "40, 39, false", "0, 0, false", "10, 9, true"})
  void thereIsNoSentenceWithoutANotableSaving(int without, int with, boolean said) {
    assertThat(LimitAdvice.ofRate(10).sentence(Orchestrator.NOMAD, without, with).isPresent())
        .isEqualTo(said);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NOMAD      | 1290   | requests_per_second_per_replica = 1200
          SWARM      | 0.4567 | swarmctl.requests_per_second_per_replica: "0.45"
          KUBERNETES | 30     | load.parameters.requests_per_second_per_replica: 30
          """)
  void theLineIsThatOfThePlatformAndRoundedDown(Orchestrator on, double rate, String line) {
    assertThat(LimitAdvice.ofRate(rate).line(on)).isEqualTo(line);
  }
}
