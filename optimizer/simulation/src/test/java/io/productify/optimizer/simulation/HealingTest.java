package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.FAILOVER;
import static io.productify.optimizer.simulation.fault.Fault.FREE_REQUESTS;
import static io.productify.optimizer.simulation.fault.Fault.PROMETHEUS_AWAY;
import static io.productify.optimizer.simulation.fault.Fault.RATE_LIMITED;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.REPLICA_CRASH;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SCAN;
import static io.productify.optimizer.simulation.fault.Fault.SLOW_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.SURGE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The invariants of the capacity. Each compares random services with themselves. */
class HealingTest {

  private static final List<Event> PASSING =
      List.of(
          SLOW_DEPENDENCY.of(1).lasting("3m"),
          FAILING_DEPENDENCY.of(0.5).lasting("2m"),
          SURGE.of(1.8).lasting("10m"),
          RELEASE.of(0.7).lasting("20m"),
          FREE_REQUESTS.of(200).lasting("20m"),
          RESTART.lasting("2m"),
          FAILOVER.once(),
          SLOW_DEPENDENCY.of(0.3).lasting("20m"),
          FAILING_DEPENDENCY.of(0.02).lasting("3m"),
          REPLICA_CRASH.of(2).lasting("0s"),
          SCAN.of(200).lasting("20m"),
          RATE_LIMITED.of(200).lasting("20m"),
          PROMETHEUS_AWAY.lasting("10m"));

  /** Two hours, the longest event, and half of the ten minutes that are compared. */
  private static final int COMPARED_SECONDS = 7200 + 1200 + 300;

  /** The counts of each seed's service, which all its events share. */
  private static final Map<Long, List<Integer>> WITHOUT_EVENTS = new ConcurrentHashMap<>();

  static LongStream seeds() {
    return InvariantsTest.seeds();
  }

  /**
   * A probe may take a replica for some minutes, so the count is the median of ten minutes around a
   * moment.
   */
  private static double countAfter(Run run, long seconds) {
    run.play(seconds - 300 + "s");
    return median(run.play("10m").counts());
  }

  private static double countAround(List<Integer> counts, long second) {
    int stepSeconds = COMPARED_SECONDS / counts.size();
    return median(
        counts.subList((int) (second - 300) / stepSeconds, (int) (second + 300) / stepSeconds));
  }

  private static double median(List<Integer> counts) {
    return new Median().evaluate(counts.stream().mapToDouble(count -> count).toArray());
  }

  /** Every event is played, and the services take turns. */
  static Stream<Arguments> passingEvents() {
    long[] seeds = seeds().toArray();
    return IntStream.range(0, Math.max(seeds.length, PASSING.size()))
        .mapToObj(i -> Arguments.of(PASSING.get(i % PASSING.size()), seeds[i % seeds.length]));
  }

  @ParameterizedTest
  @MethodSource("passingEvents")
  @Tag("slow")
  void anHourAfterAPassingEventTheCountIsThatWithoutIt(Event passing, long seed) {
    Scenario scenario = new RandomScenario(seed, true).scenario;
    long seconds = 7200 + passing.lengthSeconds();
    double without =
        countAround(
            WITHOUT_EVENTS.computeIfAbsent(
                seed, same -> scenario.start().play(COMPARED_SECONDS + "s").counts()),
            seconds);

    Run run = scenario.with(passing.at("1h")).start();
    double count = countAfter(run, seconds);
    // The margin after one incident is up to a quarter, and drains more slowly.
    boolean hasMargin =
        run.play("1m")
                .lastDecision()
                .problem()
                .orElseThrow()
                .terms()
                .headroom()
                .orElseThrow()
                .leastRoom()
            > 0;

    assertThat(count)
        .as("%s", scenario)
        .isCloseTo(without, within(Math.max(1, (hasMargin ? 0.25 : 0.15) * without)));
  }

  /**
   * Chance alone moves a service by a replica, which is more than 5 % of a small one, so all count
   * together. Clients do not retry, because that is load.
   */
  @Test
  @Tag("slow")
  @Tag("nightly")
  void errorsAtAnyLoadChangeTheReplicaHoursByAtMostFivePercent() {
    double[] shares = {0.001, 0.003, 0.02, 0.1, 0.3};
    double[] ratios =
        LongStream.range(0, Math.max(10, seeds().count()))
            .map(i -> i + seeds().min().orElseThrow())
            .mapToDouble(seed ->
                replicaHours(seed, shares[Math.floorMod(seed, shares.length)])
                    / replicaHours(seed, 0))
            .toArray();

    assertThat(StatUtils.mean(ratios))
        .as(Arrays.toString(ratios))
        .isCloseTo(1, withinPercentage(5));
  }

  private static double replicaHours(long seed, double failing) {
    RandomScenario drawn = new RandomScenario(seed, true);
    drawn.service.retries(0).alwaysFails(failing);
    return drawn.scenario.start().play("4h").replicaHours();
  }

  @ParameterizedTest
  @MethodSource("errors")
  @Tag("slow")
  @Tag("nightly")
  void soTheyDoForASingleServiceWheneverTheyBegin(double share, boolean later) {
    ServiceProfile service = new ServiceProfile().workers(4, 1).timeout(20);
    Scenario scenario = new Scenario().service(service);
    double without = ofTwoRuns(scenario);

    service.alwaysFails(later ? 0 : share);

    assertThat(ofTwoRuns(scenario.with(FAILING_DEPENDENCY.of(later ? share : 0).at("1h"))))
        .isCloseTo(without, withinPercentage(5));
  }

  /**
   * The need keeps the promise, and the workers at most 80 % busy. The 30 % are rounded up to whole
   * replicas.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void aServiceThatStartsFourTimesTooLargeIsNearItsNeedAfterTwoHours(long seed) {
    RandomScenario drawn = new RandomScenario(seed, true);
    int need =
        (int)
            Math.max(
                drawn.limits.min(),
                Math.ceil(drawn.peak / drawn.service.throughput() / 0.8 - 1e-9));

    drawn.scenario.load(second -> drawn.peak);
    while (drawn.scenario.limits(need, need).start().play("10m").good() < 99.9) {
      need++;
    }

    Run run =
        drawn
            .scenario
            .limits(drawn.limits.min(), drawn.limits.max())
            .earlierCount(4 * need)
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, drawn.peak / need / 0.9)
            .start();

    assertThat(countAfter(run, 7200))
        .as("%s", drawn.scenario)
        .isCloseTo(need, within(Math.ceil(0.3 * need)));
  }

  /** The last probe of a single run moves its count by 3 % by chance. */
  private static double ofTwoRuns(Scenario scenario) {
    return LongStream.of(1, 2)
        .mapToDouble(seed -> scenario.seed(seed).start().play("8h").replicaHours())
        .sum();
  }

  static Stream<Arguments> errors() {
    return Stream.of(
        Arguments.of(0.003, false),
        Arguments.of(0.003, true),
        Arguments.of(0.03, true),
        Arguments.of(0.3, false),
        Arguments.of(1, true));
  }
}
