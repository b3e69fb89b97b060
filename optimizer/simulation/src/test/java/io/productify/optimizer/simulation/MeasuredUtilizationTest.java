package io.productify.optimizer.simulation;

import static io.productify.optimizer.simulation.fault.Fault.FAILING_DEPENDENCY;
import static io.productify.optimizer.simulation.fault.Fault.RELEASE;
import static io.productify.optimizer.simulation.fault.Fault.RESTART;
import static io.productify.optimizer.simulation.fault.Fault.SHARED_LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.productify.optimizer.learn.capacity.Capacity;
import io.productify.optimizer.pipeline.ShortReason;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A new service without a history begins on 24 replicas. Each has four workers, and is full at 16
 * requests/s, so seven serve its 100 requests/s at 90 %.
 */
class MeasuredUtilizationTest {

  private static ServiceProfile proxied() {
    return new ServiceProfile().queue(100).timeout(15);
  }

  private static ServiceProfile inside() {
    return proxied().countsInside();
  }

  private static Scenario on(ServiceProfile profile) {
    return new Scenario().service(profile).onKubernetes().history("5m").earlierCount(24);
  }

  enum Limit {
    EXPORTED_CPU("CPU"),
    STATED_CPU("CPU"),
    STATED_CPU_INSIDE("CPU"),
    STATED_WORKERS("workers"),
    STATED_WORKERS_INSIDE("workers"),
    EXPORTED_THREADS("threads"),
    EXPORTED_THREADS_INSIDE("threads");

    private final String resource;

    Limit(String resource) {
      this.resource = resource;
    }

    Scenario scenario() {
      CpuProfile unlimited = new CpuProfile().size(2, Double.POSITIVE_INFINITY);
      return switch (this) {
        case EXPORTED_CPU -> on(proxied().cpu(new CpuProfile()));
        case STATED_CPU -> on(proxied().cpu(unlimited)).policy(Parameter.MAX_CPU_UTILIZATION, 85);
        case STATED_CPU_INSIDE ->
            on(inside().cpu(unlimited)).policy(Parameter.MAX_CPU_UTILIZATION, 85);
        case STATED_WORKERS -> on(proxied()).policy(Parameter.CONCURRENCY_PER_REPLICA, 4);
        case STATED_WORKERS_INSIDE -> on(inside()).policy(Parameter.CONCURRENCY_PER_REPLICA, 4);
        case EXPORTED_THREADS ->
            on(proxied().exportsPoolSize(true)).policy(Parameter.REPLICA_MATCHERS, "job=\"shop\"");
        case EXPORTED_THREADS_INSIDE -> on(inside().exportsPoolSize(true));
      };
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "EXPORTED.*")
  void anExportedLimitRemovesNoReplica(Limit limit) {
    assertThat(limit.scenario().start().play("15m").counts()).allMatch(count -> count >= 23);
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.MATCH_ALL, names = "STATED.*")
  @Tag("slow")
  void aStatedLimitIsReachedWithinHalfAnHour(Limit limit) {
    Timeline played = limit.scenario().start().play("30m");

    assertThat(played.lastCount()).as("%s", played).isBetween(7, 9);
    assertThat(played.lost()).isZero();
    assertThat(played.lastDecision().reason())
        .containsPattern(limit.resource + " \\d\\d % busy, target \\d\\d %");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("slow")
  void theCapacityFollowsASlowerReleaseAndComesBack(Limit limit) {
    Run run = limit.scenario().earlierCount(8).start();
    run.play("20m");
    run.play("10m", RELEASE.of(0.6).lasting("30m"));
    Timeline slower = run.play("20m");
    Timeline after = run.play("50m");

    assertThat(slower.good()).as("%s", slower).isGreaterThan(99.9);
    assertThat(after.lastCount()).as("%s", after).isLessThanOrEqualTo(11);
  }

  @Test
  void theReasonsTellAGuessFromAMeasurement() {
    Timeline measured = Limit.STATED_CPU_INSIDE.scenario().start().play("20m");
    Timeline guessed = on(proxied()).start().play("1m");

    assertThat(guessed.lastDecision().reason()).contains("(a guess").doesNotContain("learned");
    assertThat(measured.lastDecision().reason()).contains("(measured: CPU ");
    assertThat(ShortReason.of(measured.lastDecision())).contains("% busy, and the target is");
  }

  @Test
  void withoutSightOfAnOverloadAnExportedCpuLimitRemovesNoReplica() {
    Timeline played = on(inside().cpu(new CpuProfile())).start().play("15m");

    assertThat(played.counts()).allMatch(count -> count >= 24);
    assertThat(played.lastDecision().reason()).contains("maxCpuUtilization");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aCpuCeilingWithoutSeriesOfCpuSaysThatItIsNotUsed(boolean countsInside) {
    Scenario scenario =
        on(countsInside ? inside() : proxied()).policy(Parameter.MAX_CPU_UTILIZATION, 80);

    assertThat(scenario.start().play("1m").lastDecision().reason())
        .contains("max_cpu_utilization is not used, because no CPU use");
  }

  @ParameterizedTest
  @CsvSource({
    "STATED_CPU, CPU_WITNESS, max_cpu_utilization",
    "STATED_CPU_INSIDE, LEARN_CAPACITY, max_cpu_utilization",
    "STATED_WORKERS, LEARN_CAPACITY, concurrency_per_replica",
    "EXPORTED_THREADS, LEARN_CAPACITY, replica_matchers"
  })
  void aSettingThatAnotherTurnsOffSaysSo(Limit limit, Parameter off, String setting) {
    Scenario scenario =
        limit.scenario().policy(off, false).policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14);

    assertThat(scenario.start().play("1m").lastDecision().reason())
        .contains("%s is not used, because %s is false".formatted(setting, off.key()));
  }

  @ParameterizedTest
  @EnumSource(names = {"EXPORTED_THREADS", "EXPORTED_THREADS_INSIDE"})
  @Tag("slow")
  void aPoolThatNeedsThreeTimesTheReplicasHasThemWithinEightMinutes(Limit limit) {
    Run run = limit.scenario().earlierCount(8).start();
    run.play("20m");
    run.play("8m", RELEASE.of(0.3).lasting("30m"));
    Timeline later = run.play("15m");

    assertThat(later.good()).as("%s", later).isGreaterThan(99.9);
  }

  @Test
  void aConfiguredCapacityStaysACeiling() {
    Timeline played =
        Limit.STATED_WORKERS
            .scenario()
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 10)
            .start()
            .play("10m");

    assertThat(played.capacity()).isEqualTo(10);
    assertThat(played.lastDecision().capacity().orElseThrow().basis())
        .isEqualTo(Capacity.Basis.TYPED);
  }

  /** At 70 %, 100 requests/s need 8.9 replicas. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void theTargetOfAnHpaGetsNoFurtherHeadroom(boolean byCpu) {
    Scenario scenario =
        on(inside().cpu(new CpuProfile())).policy(Parameter.TARGET_CPU_UTILIZATION, 70);
    Timeline played = (byCpu ? scenario.byCpu() : scenario).start().play("20m");

    assertThat(played.lastCount()).as("%s", played).isBetween(9, 10);
    assertThat(played.slo().budgetLeft()).isPositive();
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  @Tag("slow")
  void aPoolOfThreadsInFrontOfASmallerLimitIsNotBelieved(int seed) {
    Timeline played =
        on(inside().exportsThreads(200).noise(NoiseProfile.ordinary()))
            .seed(seed)
            .start()
            .play("2h");

    assertThat(played.good()).as("%s", played).isGreaterThan(99.9);
    assertThat(played.lastCount()).isGreaterThanOrEqualTo(20);
  }

  @Test
  @Tag("slow")
  void aStatedLimitThatIsTooHighIsUnlearned() {
    Run run =
        on(proxied().cpu(new CpuProfile().size(4, 4)))
            .policy(Parameter.MAX_CPU_UTILIZATION, 80)
            .start();
    run.play("40m");
    Timeline later = run.play("1h");

    assertThat(later.good()).as("%s", later).isGreaterThan(99.9);
    assertThat(later.capacity()).isLessThan(17);
  }

  @Test
  @Tag("slow")
  void errorsThatEndWhenMoreReplicasComeLowerTheCapacityOnlyForATime() {
    Run run = Limit.EXPORTED_CPU.scenario().start();
    double before = run.play("30m").capacity();
    Timeline after = run.play("45m", FAILING_DEPENDENCY.of(0.05).lasting("2m"));

    assertThat(after.trials()).isOne();
    assertThat(after.capacity()).isCloseTo(before, withinPercentage(5));
  }

  @ParameterizedTest
  @EnumSource(names = {"STATED_WORKERS", "EXPORTED_THREADS_INSIDE"})
  @Tag("slow")
  void workersThatWaitForAFullDatabaseDoNotLeadToTheMaximum(Limit limit) {
    Run run = limit.scenario().earlierCount(8).start();
    run.play("20m");
    Timeline limited = run.play("40m", SHARED_LIMIT.of(60));

    assertThat(limited.counts()).as("%s", limited).allMatch(count -> count <= 36);
  }

  @Test
  void aRestartKeepsWhatWasMeasured() {
    Run run = Limit.STATED_CPU.scenario().start();
    Timeline before = run.play("35m");
    Timeline after = run.play("3m", RESTART.lasting("30s"));

    assertThat(after.counts()).containsOnly(before.lastCount());
    assertThat(after.capacity()).isCloseTo(before.capacity(), withinPercentage(5));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3})
  @Tag("slow")
  void onItsFirstMorningAShopLosesNoMoreThanUnderAnHpa(int seed) {
    double underAnHpa = fromSeven(seed).underAnHpa(0.7, "90m").lost();
    Scenario stated = fromSeven(seed).policy(Parameter.CONCURRENCY_PER_REPLICA, 4);
    Scenario configured =
        fromSeven(seed)
            .policy(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, 14)
            .policy(Parameter.LEARN_CAPACITY, false);

    assertThat(List.of(fromSeven(seed), stated, configured))
        .allSatisfy(
            shop -> assertThat(shop.start().play("90m").lost()).isLessThanOrEqualTo(underAnHpa));
  }

  private static Scenario fromSeven(int seed) {
    return new Scenario()
        .service(new ServiceProfile().noise(NoiseProfile.ordinary()).cpu(new CpuProfile()))
        .onKubernetes()
        .load(second -> Scenario.shop(120).applyAsDouble(second + 7 * 3600))
        .seed(seed);
  }
}
