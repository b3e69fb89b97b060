package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.Containers;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.advice.Platform;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.IntPredicate;
import java.util.function.IntToDoubleFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Ten pods of one core and 1 GiB behind a proxy. A request takes 200 ms, and 5 ms of CPU. */
@Tag("slow")
class AssessmentTest {
  private static final int DAY = ServiceHistory.DAY;
  private static final TimeGrid PERIOD = InventedFleet.PERIOD.part(11 * DAY, 14 * DAY);
  private static final double GIB = 1 << 30;
  private static final double CPU_SECONDS = 0.005;

  private static double steady(int step) {
    return 200 * new SplittableRandom(step).nextDouble(0.97, 1.03);
  }

  private static double daily(int step) {
    return steady(step) * (0.6 - 0.4 * Math.cos(2 * Math.PI * step / DAY));
  }

  private static UsageHistory pods(IntToDoubleFunction load) {
    return new UsageHistory(PERIOD, Map.of())
        .with(Usage.REQUEST_RATE, load)
        .with(Usage.RUNNING, step -> 10)
        .with(Usage.CORES, step -> CPU_SECONDS * load.applyAsDouble(step))
        .with(Usage.FAILED_SHARE, step -> 1e-4)
        .with(Usage.RESPONSE_SECONDS, step -> 0.2);
  }

  private static ServiceReport report(UsageHistory usage, double minimumOfHpa) {
    FoundLoad load =
        new FoundLoad(new NamedLoad("nginx", "api"), "", List.of(), 1, OptionalInt.empty(), false)
            .with(FoundLoad.Counter.PROXY);
    return new Assessment(
            Match.of(load, new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "api", ""), ""),
            ServiceHistory.of(usage).orElseThrow(),
            new Workload.Spec(
                minimumOfHpa, Double.NaN, 1, 1, 1, 30, GIB, Double.NaN, Double.NaN, false),
            ReportOptions.of(PERIOD, Platform.KUBERNETES))
        .report(
            Optional.empty(),
            Containers.none(ReportOptions.of(PERIOD, Platform.KUBERNETES).hours()));
  }

  private static LikelyCapacity capacity(UsageHistory usage) {
    return LikelyCapacity.of(ServiceHistory.of(usage).orElseThrow(), 1).orElseThrow();
  }

  /** Ten replicas of two GPUs, each with up to 2,000 tokens/s. Beyond 1,800 more may be late. */
  @ParameterizedTest
  @CsvSource({"0.002, SAVES, 2000", "0.03, TOO_FEW, 1780"})
  void modelServersAreReplayedAtTheTokensThatWereOnTime(double late, Verdict finding, double rate) {
    FoundLoad load =
        new FoundLoad(new NamedLoad("vllm", "chat"), "", List.of(), 1, OptionalInt.empty(), false)
            .with(new FoundLoad.Counter(false, 10, Set.of(), true));
    UsageHistory usage =
        new UsageHistory(PERIOD, Map.of())
            .with(Usage.REQUEST_RATE, step -> 100 * daily(step))
            .with(Usage.RUNNING, step -> 10)
            .with(Usage.FAILED_SHARE, step -> daily(step) > 180 ? late : 0.002);

    ServiceReport report =
        new Assessment(
                Match.of(load, new Workload(Workload.Kind.DEPLOYMENT, "", "prod", "chat", ""), ""),
                ServiceHistory.of(usage).orElseThrow(),
                new Workload.Spec(1, Double.NaN, 1, 1, 1, 300, GIB, Double.NaN, 2, false),
                ReportOptions.of(PERIOD, Platform.KUBERNETES))
            .report(
                Optional.empty(),
                Containers.none(ReportOptions.of(PERIOD, Platform.KUBERNETES).hours()));

    assertThat(report.verdict()).isEqualTo(finding);
    assertThat(report.ran(Past::provenRate)).isCloseTo(rate, within(50.0));
    assertThat(Objects.requireNonNull(report.planned()).configuration())
        .contains("vllm:chat", "serviceLevel: 99")
        .doesNotContain("requests_per_second_per_replica");
    assertThat(report.use().gpus()).isEqualTo(2);
  }

  @Test
  void cpuThatDoesNotFollowTheLoadIsNeededAtNightToo() {
    LikelyCapacity crawled =
        capacity(
            pods(AssessmentTest::daily).with(Usage.CORES, step -> 2 + CPU_SECONDS * daily(step)));

    assertThat(crawled.rate()).isCloseTo(0.7 / CPU_SECONDS, within(2.0));
    assertThat(crawled.replicas(40)).as("2.2 cores at 70 %").isEqualTo(4);
    assertThat(capacity(pods(AssessmentTest::daily)).replicas(40)).isEqualTo(1);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          200 | NOMAD      | max_cpu_utilization = 70
          8   | NOMAD      | concurrency_per_replica = 8
          8   | SWARM      | swarmctl.concurrency_per_replica: "8"
          200 | KUBERNETES | load.maxCpuUtilization: 70
          """)
  void theSettingIsThatOfTheResourceThatFillsFirst(int pool, Platform platform, String line) {
    assertThat(
            capacity(pods(AssessmentTest::daily).with(Usage.POOL_SIZE, step -> pool))
                .advice()
                .line(platform.orchestrator()))
        .isEqualTo(line);
  }

  /** Ten pods at 70 % need eight to stay within 90 %. */
  @ParameterizedTest
  @CsvSource({"true, 2", "false, 8"})
  void levelMemoryIsTakenForAHeapOnlyIfTheLoadHasDoubled(boolean doubles, int likely) {
    ServiceReport report =
        report(
            pods(doubles ? AssessmentTest::daily : AssessmentTest::steady)
                .with(Usage.MEMORY_BYTES, step -> 0.7 * GIB),
            Double.NaN);

    assertThat(report.replayed(planned -> planned.likelyReplicas().fewest())).isEqualTo(likely);
    assertThat(report.replayed(planned -> planned.replicas().fewest())).isGreaterThanOrEqualTo(8);
  }

  @Test
  void anIdleServiceAtTheMinimumOfItsHpaCostsNoMoreAlthoughAPodWasOnceUnready() {
    ServiceReport report =
        report(
            pods(AssessmentTest::steady)
                .with(Usage.RUNNING, step -> step == 2 * DAY + 9 ? 9.5 : 10),
            10);

    assertThat(report.verdict()).isEqualTo(Verdict.NO_SAVING);
    assertThat(report.replayed(Planned::savedHoursPerWeek)).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 0.005, SAVES",
    "3, 0.005, NOT_BOUND_BY_CPU",
    "1, 0.05, TOO_FEW",
    "3, 0.05, TOO_FEW"
  })
  void lossesAtLittleCpuAreNoLackOfReplicasAndCountOnlyIfTheyComeBack(
      int days, double cpuSeconds, Verdict verdict) {
    IntPredicate bad = step -> step >= (3 - days) * DAY && daily(step) > 180;

    ServiceReport report =
        report(
            pods(AssessmentTest::daily)
                .with(Usage.CORES, step -> cpuSeconds * daily(step))
                .with(Usage.FAILED_SHARE, step -> bad.test(step) ? 0.1 : 1e-4),
            Double.NaN);

    assertThat(report.ran(Past::lostPercent)).isGreaterThan(1);
    assertThat(report.verdict()).isEqualTo(verdict);
    assertThat(report.notes().doubts().toString().contains("one day only"))
        .isEqualTo(verdict == Verdict.SAVES);
    assertThat(report.notes().why().contains("full pool"))
        .isEqualTo(verdict == Verdict.NOT_BOUND_BY_CPU);
    assertThat(report.replayed(Planned::likelySavedHoursPerWeek)).isNaN();
  }

  /** The load hardly varies, so a plan for the rate that it has served well needs over ten pods. */
  @ParameterizedTest
  @CsvSource({"0.005, NOT_BOUND_BY_CPU", "0.05, TOO_FEW"})
  void noExtraReplicasAreCountedForAServiceAtATenthOfItsCpu(double cpuSeconds, Verdict verdict) {
    IntToDoubleFunction load = step -> steady(step) * (step % DAY < DAY / 24 ? 1.3 : 1);
    ServiceReport report =
        report(
            pods(load)
                .with(Usage.CORES, step -> cpuSeconds * load.applyAsDouble(step))
                .with(Usage.FAILED_SHARE, step -> step % DAY < DAY / 24 ? 0.1 : 1e-4),
            Double.NaN);

    assertThat(report.verdict()).isEqualTo(verdict);
    assertThat(
            FleetReport.of(
                    Optional.empty(),
                    ReportOptions.of(PERIOD, Platform.KUBERNETES),
                    1,
                    List.of(report))
                .totals()
                .extra()
                .services())
        .isEqualTo(verdict == Verdict.TOO_FEW ? 1 : 0);
  }

  @Test
  void aServiceBehindAProxyIsToldWhatALimitWouldSaveUnlessItIsAtItsMinimum() {
    assertThat(report(pods(AssessmentTest::daily), 1).notes().advice())
        .matches(
            "the line load.maxCpuUtilization: 70 would save about [67]\\d % .* only if nothing else.*");
    assertThat(report(pods(AssessmentTest::daily), 10).notes().advice()).isEmpty();
  }

  @Test
  void withoutCpuTheAdviceIsARateForALoadTest() {
    UsageHistory usage = pods(AssessmentTest::daily).with(Usage.CORES, step -> Double.NaN);

    assertThat(report(usage, 1).notes().advice())
        .containsPattern("requests_per_second_per_replica: (29|30) would save .* a load test");
  }

  @Test
  void aPoolThatIsOnlyAssumedIsNeverAdvised() {
    UsageHistory slow = pods(AssessmentTest::daily).with(Usage.RESPONSE_SECONDS, step -> 2);

    assertThat(capacity(slow).advice().key()).isEqualTo("requests_per_second_per_replica");
  }

  @Test
  void aLimitThatTheHistoryShowsIsInThePolicyAndNothingMoreIsAdvised() {
    ServiceReport failing =
        report(
            pods(AssessmentTest::daily)
                .with(Usage.FAILED_SHARE, step -> daily(step) > 180 ? 0.03 : 1e-4),
            1);

    assertThat(Objects.requireNonNull(failing.planned()).configuration())
        .containsPattern("requests_per_second_per_replica: 1\\d}  # Higher rates have overloaded");
    assertThat(failing.notes().advice()).isEmpty();
    assertThat(
            Objects.requireNonNull(report(pods(AssessmentTest::daily), 1).planned())
                .configuration())
        .doesNotContain("requests_per_second_per_replica");
  }
}
