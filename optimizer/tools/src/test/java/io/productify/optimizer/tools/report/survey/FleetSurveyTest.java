package io.productify.optimizer.tools.report.survey;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.InventedFleet;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.tools.report.survey.ServiceReport.Past;
import io.productify.optimizer.tools.report.survey.ServiceReport.Planned;
import io.productify.optimizer.tools.report.survey.ServiceReport.Setting;
import io.productify.optimizer.tools.report.survey.ServiceReport.Verdict;
import io.productify.optimizer.view.advice.Platform;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.IntPredicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reports on simulated services, whose clients know the truth. A saturated replica serves 16
 * requests per second.
 */
@Tag("slow")
class FleetSurveyTest {
  private static final TimeGrid PERIOD =
      InventedFleet.PERIOD.part(10 * ServiceHistory.DAY, 14 * ServiceHistory.DAY);

  private record Histories(List<Supplier<UsageHistory>> all) implements FleetSource {
    @Override
    public List<FoundLoad> loads(Instant at) {
      return IntStream.range(0, all.size())
          .mapToObj(i ->
              new FoundLoad(
                      new NamedLoad("traefik", "" + i),
                      "",
                      List.of(),
                      1,
                      OptionalInt.empty(),
                      false)
                  .with(FoundLoad.Counter.PROXY))
          .toList();
    }

    @Override
    public List<Workload> workloads(Instant at) {
      return List.of();
    }

    @Override
    public Workload.Spec spec(Workload workload, Instant at) {
      return Workload.Spec.UNKNOWN;
    }

    @Override
    public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
      return all.get(Integer.parseInt(load.load().name())).get();
    }
  }

  private static FleetReport fleet(List<Supplier<UsageHistory>> histories) {
    ReportOptions options = ReportOptions.of(PERIOD, Platform.KUBERNETES);
    return FleetReport.of(
        Optional.empty(),
        options,
        histories.size(),
        new FleetSurvey(new Histories(histories), options)
            .services().stream().map(Supplier::get).toList());
  }

  private static ServiceReport report(UsageHistory history) {
    return fleet(List.of(() -> history)).services().get(0);
  }

  private static ServiceReport report(Scenario scenario) {
    return report(history(scenario));
  }

  private static UsageHistory history(Scenario scenario) {
    return InventedFleet.historyOf(scenario, PERIOD);
  }

  private static Scenario shop() {
    return new Scenario().coarse(ReplicaKind.SHEDDING).history("4d").load(Scenario.shop(160));
  }

  @Test
  void theNextDayOfAnOversizedServiceReachesWhatWasStated() {
    Scenario oversized = shop().earlierCount(30);
    ServiceReport report = report(oversized);
    Timeline next =
        oversized
            .policy(Parameter.SERVICE_LEVEL, report.replayed(Planned::serviceLevel))
            .start()
            .play("1d");

    assertThat(report.verdict()).isEqualTo(Verdict.SAVES);
    assertThat(Objects.requireNonNull(report.past()).capacityReached()).isFalse();
    double reached = 7 * (30 * 24 - next.replicaHours());
    assertThat(report.replayed(Planned::savedHoursPerWeek)).isBetween(reached / 2, reached);
    assertThat(next.good()).isGreaterThan(report.replayed(Planned::goodPercent));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theRequestsThatLackedReplicasAreThoseThatClientsLost(boolean fixed) {
    Scenario scenario =
        fixed ? shop().earlierCount(9) : shop().earlierUtilization(0.7).startup(180);
    Timeline clients = new Timeline();
    scenario.withoutOptimizer().skip(2 * 1440).limit(2 * 1440).forEach(clients::add);

    ServiceReport report = report(scenario);

    assertThat(report.verdict()).isEqualTo(Verdict.TOO_FEW);
    assertThat(report.ran(Past::goodPercent)).isCloseTo(clients.good(), within(0.02));
    assertThat(report.ran(Past::lostPercent))
        .as("without those that it loses in a usual minute")
        .isBetween(0.7 * (100 - clients.good()), 100 - clients.good());
  }

  @ParameterizedTest
  @ValueSource(ints = {8, 9, 20})
  void anOutageOfADependencyIsNoLackOfReplicas(int hoursAgo) {
    ServiceReport report =
        report(
            shop()
                .earlierCount(30)
                .with(new Event(Fault.FAILING_DEPENDENCY, 0.5, -3600L * hoursAgo, 3600)));

    assertThat(report.ran(Past::goodPercent)).isLessThan(99.8);
    assertThat(report.ran(Past::lostPercent)).isLessThan(0.1);
    assertThat(report.replayed(Planned::goodPercent)).isLessThan(99.8);
  }

  @ParameterizedTest
  @ValueSource(ints = {60, 420})
  void anAutoscaledServiceShowsItsMinimumAndItsStartupTime(int seconds) {
    Past past = Objects.requireNonNull(report(shop().limits(5, 100).startup(seconds)).past());

    assertThat(past.minReplicas().value()).isEqualTo(5);
    assertThat(past.startupSeconds())
        .isEqualTo(new Setting(seconds, "the median of its scale-ups"));
  }

  @Test
  void aSavingThatLosesRequestsIsNotCounted() {
    Scenario bursts =
        shop().earlierCount(30).load(second -> second >= -9000 && second < -3600 ? 200 : 20);

    FleetReport report = fleet(List.of(() -> history(bursts)));

    assertThat(report.services().get(0).verdict()).isEqualTo(Verdict.SERVES_LESS);
    assertThat(report.totals().saving().replicaHoursPerWeek()).isZero();
  }

  @Test
  void aSteadyLoadProvesNoSaving() {
    assertThat(report(shop().earlierCount(30).load(second -> 100)).verdict())
        .isIn(Verdict.NO_SAVING, Verdict.MAY_COST_MORE);
  }

  @Test
  void aSlowerReleaseEndsTheProofOfTheOneBefore() {
    Event slower = new Event(Fault.RELEASE, 0.5, -3 * 3600, Event.LASTING);

    assertThat(
            report(shop().earlierCount(16).with(slower))
                .ran(past -> past.provenRate() / past.slowdown()))
        .isLessThan(0.5 * 16);
  }

  @Test
  void aServiceThatFailsOrHasNothingToShowIsARowWithItsCause() {
    UsageHistory good = history(shop().earlierCount(30));

    FleetReport report =
        fleet(
            List.of(
                () -> {
                  throw new MetricsUnavailableException("status 500", List.of("load"));
                },
                () -> good.with(Usage.REQUEST_RATE, step -> Double.NaN),
                () -> good.with(Usage.REQUEST_RATE, step -> 0),
                () -> good.with(Usage.RUNNING, step -> step > 700 ? 1e6 : 30),
                () -> good.with(Usage.RUNNING, step -> 1),
                () -> good));

    assertThat(report.totals().services()).isEqualTo(1);
    assertThat(
            report.services().stream()
                .map(each -> each.verdict() + " " + each.cause())
                .collect(Collectors.joining("\n")))
        .containsSubsequence(
            "SAVES",
            "never known",
            "had no load",
            "missing for most of the time",
            "NOT_MATCHED",
            "FAILED status 500");
  }

  @Test
  void replicasThatWereOrderedAndNotReadyWereNotLacking() {
    UsageHistory good = history(shop().earlierCount(30));
    IntPredicate down = step -> step / 24 == 43;

    ServiceReport report =
        report(
            good.with(Usage.RUNNING, step -> down.test(step) ? 0 : 30)
                .with(Usage.FAILED_SHARE, step -> down.test(step) ? 1 : 0));

    assertThat(report.ran(Past::goodPercent)).isLessThan(95);
    assertThat(report.ran(Past::lostPercent)).isLessThan(0.1);
  }

  @Test
  void aLoadOfWhichHalfWasNotScrapedIsAGap() {
    UsageHistory partial =
        history(shop().earlierCount(30)).with(Usage.SERVING, step -> step / 144 == 6 ? 15 : 30);

    assertThat(report(partial).ran(Past::days)).isEqualTo(1.5);
  }
}
