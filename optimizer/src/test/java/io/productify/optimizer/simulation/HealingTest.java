package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SCAN;
import java.util.List;
import static io.productify.optimizer.simulation.fault.Fault.REPLICA_CRASH;
import org.junit.jupiter.params.provider.MethodSource;
import static io.productify.optimizer.simulation.fault.Fault.FAILOVER;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;
import org.junit.jupiter.params.ParameterizedTest;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import java.util.stream.LongStream;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static org.assertj.core.api.Assertions.assertThat;
import static io.productify.optimizer.simulation.fault.Fault.PROMETHEUS_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import io.productify.optimizer.simulation.fault.Event;
/** The invariants of the capacity. Each compares random services with themselves. */
class HealingTest {

  private static final List<Event> PASSING = List.of(
      SLOW_DEPENDENCY.of(1).lasting("3m"), FAILING_DEPENDENCY.of(0.5).lasting("2m"), SURGE.of(1.8).lasting("10m"),
      RELEASE.of(0.7).lasting("20m"), FREE_REQUESTS.of(200).lasting("20m"), RESTART.lasting("2m"), FAILOVER.once(),
      SLOW_DEPENDENCY.of(0.3).lasting("20m"), FAILING_DEPENDENCY.of(0.02).lasting("3m"), REPLICA_CRASH.of(2).lasting("0s"),
      SCAN.of(200).lasting("20m"), RATE_LIMITED.of(200).lasting("20m"), PROMETHEUS_AWAY.lasting("10m"));

  static LongStream seeds() { return InvariantsTest.seeds(); }

  /** A probe may take a replica for some minutes, so the count is the median of ten minutes around a moment. */
  private static double countAfter(Run run, long seconds) {
    run.play(seconds - 300 + "s");
    return new Median().evaluate(run.play("10m").counts().stream().mapToDouble(count -> count).toArray());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void anHourAfterAPassingEventTheCountIsThatWithoutIt(long seed) {
    Scenario scenario = new RandomScenario(seed, true).scenario;
    Event event = PASSING.get(Math.floorMod(seed - 1, PASSING.size())).at("1h");
    long seconds = 7200 + event.lengthSeconds();
    double without = countAfter(scenario.start(), seconds);

    assertThat(countAfter(scenario.with(event).start(), seconds)).as("%s", scenario).isCloseTo(without, within(Math.max(1, 0.15 * without)));
  }

  /** Clients do not retry, because that is load. */
  @ParameterizedTest
  @MethodSource("seeds")
  void errorsAtAnyLoadChangeTheReplicaHoursByAtMostFivePercent(long seed) {
    RandomScenario drawn = new RandomScenario(seed, true);
    drawn.service.retries(0).alwaysFails(0);
    double without = drawn.scenario.start().play("4h").replicaHours();

    drawn.service.alwaysFails(List.of(0.001, 0.003, 0.02, 0.1, 0.3).get(Math.floorMod(seed, 5)));

    assertThat(drawn.scenario.start().play("4h").replicaHours()).as("%s", drawn.scenario).isCloseTo(without, withinPercentage(5));
  }

  /** The need keeps the workers 80 % busy. Below four replicas, a single one is more than 30 %. */
  @ParameterizedTest
  @MethodSource("seeds")
  void aServiceThatStartsFourTimesTooLargeIsNearItsNeedAfterTwoHours(long seed) {
    RandomScenario drawn = new RandomScenario(seed, true);
    int need = (int) Math.max(drawn.limits.min(), Math.ceil(drawn.peak / drawn.service.throughput() / 0.8 - 1e-9));

    Run run = drawn.scenario.load(second -> drawn.peak).earlierCount(4 * need).start();

    assertThat(countAfter(run, 7200)).as("%s", drawn.scenario).isCloseTo(need, within(Math.max(1, 0.3 * need)));
  }
}
