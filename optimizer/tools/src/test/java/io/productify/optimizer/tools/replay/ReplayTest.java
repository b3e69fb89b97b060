package io.productify.optimizer.tools.replay;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.view.baseline.Autoscaler;
import io.productify.optimizer.view.baseline.Comparison;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class ReplayTest {

  private static final Replay.Setup AT_ONCE = Replays.setup(300, 0);

  private static final List<Contender> EVERYBODY =
      List.of(
          Replays.engine("exact", 10),
          Replays.engine("proportional", 10),
          Replays.engine("hold", 10),
          Replays.baseline("target-value"),
          Replays.baseline("target-value:target=1:cooldown=0"),
          Replays.baseline("hpa"),
          Replays.baseline("last-week"),
          Replays.engine("reactive", 10),
          Replays.engine("hybrid", 10));

  /** Looks every step, twice a step and every second step; ready at once, soon and late. */
  @ParameterizedTest(name = "evaluation {0} s, startup {1} s, seed {2}")
  @CsvSource({"300, 0, 1", "300, 300, 2", "150, 90, 3", "600, 700, 4"})
  void nobodyCostsLessThanTheCheapestCountsInHindsight(int evaluation, int startup, long seed) {
    ReplayReport report =
        Replays.run(PlayedTraces.wavy(3, 800, seed), Replays.setup(evaluation, startup), EVERYBODY);
    double least = report.inHindsight().orElseThrow().ledger().cost();
    assertThat(report.rows()).hasSize(EVERYBODY.size());
    assertThat(report.rows())
        .allSatisfy(row -> {
          assertThat(row.ledger().cost()).isGreaterThanOrEqualTo(least - 1e-9);
          assertThat(report.relativeCost(row)).isGreaterThanOrEqualTo(1 - 1e-12);
        });
  }

  @ParameterizedTest(name = "carried {0}")
  @ValueSource(booleans = {false, true})
  void replicaHoursAndServedWorkBalance(boolean carried) {
    PlayedTrace played = PlayedTraces.wavy(3, 800, 5);
    ReplayReport report = Replays.run(played, Replays.setup(300, 0, carried), EVERYBODY);
    double demand = 0;
    for (int step = played.first(); step < played.end(); step++) {
      demand += Double.isNaN(played.demand(step)) ? 0 : played.demand(step);
    }
    for (ReplayReport.Row row : report.rows()) {
      Ledger ledger = row.ledger();
      double missing = 0;
      double replicaHours = 0;
      for (int i = 0; i < played.steps(); i++) {
        missing += ledger.deficit()[i];
        replicaHours += ledger.replicas()[i] * 300 / 3600.0;
      }

      double left = carried ? ledger.waiting() : missing;
      assertThat(ledger.unservedShare() * demand).as(row.name()).isCloseTo(left, within(1e-6));
      assertThat(ledger.replicaHours()).isCloseTo(replicaHours, within(1e-6));
      assertThat(ledger.costOfReplicas()).isCloseTo(replicaHours * 12, within(1e-6));
      int[] counts = ledger.replicas();
      assertThat(ledger.replicasStarted() - ledger.replicasStopped())
          .as("from the 7 that the load before the replay needs")
          .isEqualTo(counts[counts.length - 1] - 7);
    }
  }

  @Test
  void theSameReplayHasTheSameReport() {
    List<String> reports = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      ReplayReport report = Replays.run(PlayedTraces.wavy(3, 820, 6), AT_ONCE, EVERYBODY);
      StringBuilder text = new StringBuilder();
      report.rows().forEach(row -> text.append(told(row.ledger())));
      report.forecasts().horizons().forEach(text::append);
      reports.add(text.append(told(report.inHindsight().orElseThrow().ledger())).toString());
    }
    assertThat(reports.get(0)).isEqualTo(reports.get(1));
  }

  private static String told(Ledger ledger) {
    return String.join(
        " ",
        List.of(
            ledger.replicaHours() + "",
            ledger.unservedShare() + "",
            ledger.lackingSeconds() + "",
            ledger.cost() + "",
            ledger.changes() + "",
            java.util.Arrays.toString(ledger.deficit()),
            java.util.Arrays.toString(ledger.replicas())));
  }

  @Test
  void engineDoesAloneWhatItDoesInCompany() {
    PlayedTrace played = PlayedTraces.wavy(3, 800, 7);
    ReplayReport together = Replays.run(played, AT_ONCE, EVERYBODY);
    for (int i : new int[] {1, 7, 8}) {
      ReplayReport alone = Replays.run(played, AT_ONCE, List.of(EVERYBODY.get(i)));
      assertThat(together.rows().get(i).ledger().replicas())
          .as(EVERYBODY.get(i).name())
          .isEqualTo(alone.rows().get(0).ledger().replicas());
    }
  }

  /** At 75 % of its processor a replica serves its capacity, so that 70 % of it is 0.93 of that. */
  @Test
  void hybridServesMoreThanItsPlanAloneAndReactiveHoldsWhatIsNotIdle() {
    PlayedTrace played = PlayedTraces.wavy(3, 800, 9);
    ReplayReport report = Replays.run(played, AT_ONCE, EVERYBODY);
    Ledger exact = report.rows().get(0).ledger();
    Ledger reactive = report.rows().get(7).ledger();
    Ledger hybrid = report.rows().get(8).ledger();
    assertThat(hybrid.unservedShare()).isLessThan(exact.unservedShare());
    assertThat(hybrid.replicaHours()).isBetween(exact.replicaHours(), reactive.replicaHours());
    assertThat(reactive.changes()).isLessThan(hybrid.changes());
  }

  @Test
  void whatComesLaterChangesNothingBefore() {
    double[] load = new double[700];
    java.util.Arrays.setAll(load, i -> 6 + 3 * Math.sin(i / 40.0));
    double[] other = load.clone();
    java.util.Arrays.fill(other, 650, 700, 30);
    int[] counts = counts(Replays.run(PlayedTraces.of(300, load, 600), AT_ONCE, EVERYBODY));
    int[] otherCounts = counts(Replays.run(PlayedTraces.of(300, other, 600), AT_ONCE, EVERYBODY));
    assertThat(java.util.Arrays.copyOf(otherCounts, 51))
        .as("the first 30 is seen at the end of step 650")
        .isEqualTo(java.util.Arrays.copyOf(counts, 51));
    assertThat(otherCounts[52]).isGreaterThan(counts[52]);
  }

  private static int[] counts(ReplayReport report) {
    return report.rows().get(0).ledger().replicas();
  }

  @Test
  void aSteadyLoadIsServedByWhatItNeeds() {
    double[] load = new double[400];
    java.util.Arrays.fill(load, 4.5);
    ReplayReport report =
        Replays.run(
            PlayedTraces.of(60, load, 300),
            Replays.setup(60, 60),
            List.of(Replays.engine("exact", 10), Replays.engine("hold", 10)));
    for (ReplayReport.Row row : report.rows()) {
      assertThat(row.ledger().replicas()).containsOnly(5);
      assertThat(row.ledger().changes()).isZero();
      assertThat(report.relativeCost(row)).isEqualTo(1);
    }
  }

  @Test
  void anEngineAsksOnceForEveryPlanAndAnswersFromItInBetween() {
    double[] load = new double[400];
    java.util.Arrays.setAll(load, i -> 5 + i % 7);
    Replay.Setup setup = Replays.setup(60, 60);
    PlayedTrace played = PlayedTraces.of(60, load, 300);
    assertThat(plans(Replays.run(played, setup, List.of(Replays.engine("exact", 10)))))
        .as("a plan of 10 s is one of a step")
        .isEqualTo(100);
    assertThat(plans(Replays.run(played, setup, List.of(Replays.engine("exact", 300)))))
        .isEqualTo(20);
  }

  private static int plans(ReplayReport report) {
    ReplayReport.Planning planning = report.rows().get(0).planning().orElseThrow();
    assertThat(planning.fallbacks()).isZero();
    return planning.plans();
  }

  @Test
  void whereNothingIsMeasuredForLongTheCountIsHeld() {
    double[] load = new double[400];
    java.util.Arrays.fill(load, 4.5);
    java.util.Arrays.fill(load, 310, 340, Double.NaN);
    ReplayReport report =
        Replays.run(
            PlayedTraces.of(60, load, 300),
            Replays.setup(60, 60),
            List.of(Replays.engine("exact", 10)));
    assertThat(report.rows().get(0).ledger().replicas()).containsOnly(5);
    assertThat(report.rows().get(0).planning().orElseThrow().fallbacks())
        .as("from the seventh missing minute on, older than 360 s, to the thirtieth")
        .isEqualTo(24);
  }

  /** An engine that always wants eight replicas, and notes how many are starting. */
  private record WantsEight(List<Integer> starting) implements Engine {

    @Override
    public String name() {
      return "eight";
    }

    @Override
    public Set<Need> needs() {
      return Set.of();
    }

    @Override
    public Plan plan(PlanProblem problem) {
      starting.add(problem.fleet().pending());
      return Plan.constant(problem, 8, List.of());
    }
  }

  /** The plugin's default for the longest start, two minutes, would be too short here. */
  @Test
  void anEngineKnowsOfStartingReplicasUntilTheyServe() {
    double[] load = new double[20];
    java.util.Arrays.fill(load, 5);
    WantsEight eight = new WantsEight(new ArrayList<>());
    Replay.Setup setup =
        new Replay.Setup(
            300,
            900,
            Replays.LIMITS,
            false,
            new EngineRegistry(
                List.of(new ExactEngine(), eight), EngineRegistry.Roles.only("exact")),
            Replays.PARAMETERS,
            75,
            Service.IDEAL,
            Replay.Model.DEFAULT);
    Replays.run(PlayedTraces.of(300, load, 10), setup, List.of(Replays.engine("eight", 10)));
    assertThat(eight.starting()).as("5 run at first").startsWith(0, 3, 3, 0);
  }

  @Test
  void reactiveRulesDoWhatTheBaselinesOfTheirNameDo() {
    PlayedTrace played = PlayedTraces.wavy(3, 800, 8);
    for (String name : List.of("hpa:target=0.7", "target-value:cooldown=60:target=0.85")) {
      ReplayReport report = Replays.run(played, AT_ONCE, List.of(Replays.baseline(name)));
      assertThat(report.rules()).extracting(ReplayReport.Row::name).hasSize(36).contains(name);
      assertThat(report.rules())
          .filteredOn(rule -> rule.name().equals(name))
          .singleElement()
          .satisfies(rule ->
              assertThat(rule.ledger().replicas())
                  .isEqualTo(report.rows().get(0).ledger().replicas()));
    }
  }

  @Test
  void carriedWorkIsCaughtUpWith() {
    double[] load = new double[400];
    java.util.Arrays.fill(load, 2);
    java.util.Arrays.fill(load, 350, 353, 12);
    ReplayReport report =
        Replays.run(
            PlayedTraces.of(60, load, 300),
            Replays.setup(60, 60, true),
            List.of(Replays.engine("exact", 10)));
    Ledger ledger = report.rows().get(0).ledger();
    assertThat(ledger.largestDeficit()).isGreaterThan(5);
    assertThat(ledger.waiting()).isZero();
    assertThat(ledger.unservedShare()).isZero();
    assertThat(report.inHindsight()).as("no plan for work that waits").isEmpty();
    assertThat(report.rules()).as("everything is served at last").isEmpty();
  }

  @Test
  void duringACooldownWhatIsWantedIsDropped() {
    double[] load = new double[40];
    java.util.Arrays.setAll(load, i -> i);
    Autoscaler follows = snapshot -> OptionalInt.of((int) snapshot.arriving());
    Contender eager = new Contender("eager", 0, false, 0, replay -> follows);
    Contender patient = new Contender("patient", 0, false, 180, replay -> follows);
    ReplayReport report =
        Replays.run(PlayedTraces.of(60, load, 10), Replays.setup(60, 0), List.of(eager, patient));
    assertThat(java.util.Arrays.copyOf(report.rows().get(0).ledger().replicas(), 7))
        .containsExactly(9, 10, 11, 12, 13, 14, 15);
    assertThat(java.util.Arrays.copyOf(report.rows().get(1).ledger().replicas(), 7))
        .as("to the second: acts again when the cooldown is over")
        .containsExactly(9, 10, 10, 10, 13, 13, 13);
  }

  @Test
  void refusesLooksThatDoNotFitTheSteps() {
    assertThatThrownBy(() ->
            Replays.run(
                PlayedTraces.wavy(1, 100, 1),
                Replays.setup(70, 0),
                List.of(Replays.engine("exact", 10))))
        .hasMessage(
            "the evaluation interval must be a part or a multiple of the step of 300 s, was 70 s");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void consoleAndDemoPlayTheReactiveRulesAsTheBacktestDoes(int startupSteps) {
    double[] load = new Random(1).doubles(200, 1, 12).toArray();
    PlayedTrace played =
        new PlayedTrace("random", new Trace(new TimeGrid(0, 60, load.length), load), 1, 1);
    Comparison comparison = new Comparison(load, 60, Replays.LIMITS, startupSteps);

    ReplayReport report = Replays.run(played, Replays.setup(60, 60 * startupSteps), List.of());

    assertThat(report.rules())
        .hasSize(36)
        .allSatisfy(rule ->
            assertThat(rule.ledger().replicas())
                .containsExactly(
                    Arrays.stream(comparison.play(NamedSettings.parse(rule.name())).replicas())
                        .skip(1)
                        .mapToInt(count -> (int) count)
                        .toArray()));
  }
}
