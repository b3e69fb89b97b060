package io.productify.optimizer.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.BrokerProfile;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.testing.RandomCases;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Plays random scenarios: a fixed set of seeds, or those that {@code make simulate} names. */
class InvariantsTest {

  private static final int HOURS = Integer.getInteger("simulation.hours", 3);

  /**
   * The time in which clients lose over 5 % of their requests. It adds up until they were served
   * for five minutes.
   */
  private static final class Outage {
    private long seconds;
    private long lastEpochSecond;

    long secondsAfter(Step step) {
      if (step.traffic().lost() > 0.05 * step.traffic().sent()) {
        seconds = step.seconds() + (step.epochSecond() - lastEpochSecond > 300 ? 0 : seconds);
        lastEpochSecond = step.epochSecond();
      }
      return seconds;
    }
  }

  static LongStream seeds() {
    long first = Long.getLong("simulation.seed", 1);
    return LongStream.range(
        first, first + Integer.getInteger("simulation.seeds", Math.max(3, RandomCases.of(10))));
  }

  /**
   * Checks each step of some hours. A failure says how to play it again, and what came before it.
   */
  private static void play(long seed, RandomScenario drawn, Run run, Consumer<Step> check) {
    Timeline timeline = new Timeline();
    long end = run.simulation().epochSecond() + 3600L * HOURS;
    try {
      while (run.simulation().epochSecond() < end) {
        Step step = run.step();
        timeline.add(step);
        check.accept(step);
      }
    } catch (AssertionError | RuntimeException e) {
      throw new AssertionError(
          "%s%nplay it again: make simulate SEED=%d HOURS=%d%n%s%n%s"
              .formatted(e.getMessage(), seed, HOURS, drawn.scenario, timeline),
          e);
    }
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void holdThroughAnyFaults(long seed) {
    RandomScenario drawn = new RandomScenario(seed, false).withFaults(HOURS);
    if (seed % 2 == 1) {
      drawn.service.cpu(new CpuProfile());
    }
    Run run = (seed % 3 == 0 ? drawn.scenario : drawn.scenario.loadTested()).start();

    play(seed, drawn, run, new Invariants(run.installation(), drawn.limits)::check);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void withTenTimesTheCapacityClientsAreServedAgainWithinTheStartupTimeAndTwoMinutes(long seed) {
    RandomScenario drawn = new RandomScenario(seed, true);
    Run run = drawn.scenario.start();
    run.play(drawn.someTime(HOURS));
    multiplyCapacityByTen(run.installation());
    Outage outage = new Outage();

    play(
        seed,
        drawn,
        run,
        step ->
            assertThat(outage.secondsAfter(step))
                .as("seconds of the outage")
                .isLessThanOrEqualTo(drawn.startupSeconds + 120L));
  }

  /**
   * Scrapes are complete, and clients do not retry, which no proxy could tell from new requests.
   */
  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void theReportedBadShareIsThatOfTheClients(long seed) {
    RandomScenario drawn =
        new RandomScenario(seed, false)
            .withFaults(
                HOURS - 1,
                Fault.SURGE,
                Fault.RELEASE,
                Fault.SLOW_DEPENDENCY,
                Fault.SHARED_LIMIT,
                Fault.REPLICA_CRASH,
                Fault.FULL_CLUSTER,
                Fault.SCAN,
                Fault.RESTART);
    drawn.service.retries(0).alwaysFails(0);

    Timeline all = drawn.scenario.start().play(HOURS + "h");

    double hundredRequests = 100 * 100 / all.total(step -> step.traffic().sent());
    assertThat(100 - all.slo().served())
        .as("make simulate SEED=%d HOURS=%d%n%s%n%s", seed, HOURS, drawn.scenario, all)
        .isCloseTo(100 - all.good(), within(0.1 * Math.max(hundredRequests, 100 - all.good())));
  }

  /** Its evidence moves too. */
  static void multiplyCapacityByTen(Installation installation) {
    installation.saveAll();
    installation
        .store()
        .edit(
            installation.target(),
            text -> {
              Checkpoint saved = Checkpoint.read(text).part("replica");
              assertThat(saved.number("highest_rate", 0)).isPositive();
              return text
                  + Stream.of("concurrency_limit", "highest_rate", "failed.rate")
                      .map(name -> "replica.%s %s\n".formatted(name, 10 * saved.number(name, 0)))
                      .collect(Collectors.joining());
            });
  }

  @Test
  @Tag("slow")
  void aSeedGivesTheSameRunEveryTime() {
    Scenario scenario = new RandomScenario(2, true).withFaults(2).scenario;

    assertThat(scenario.start().play("2h").lines())
        .hasSizeGreaterThan(10)
        .isEqualTo(scenario.start().play("2h").lines());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void holdForAQueue(long seed) {
    RandomScenario drawn = new RandomScenario(seed, false).withFaults(HOURS);
    Run run =
        drawn
            .scenario
            .queue(List.of("1m", "2m", "10m").get((int) (seed % 3)))
            .broker(new BrokerProfile().partitions(seed % 2 == 0 ? 48 : 0))
            .start();

    play(seed, drawn, run, new Invariants(run.installation(), drawn.limits)::check);
  }
}
