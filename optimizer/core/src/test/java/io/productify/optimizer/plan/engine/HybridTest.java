package io.productify.optimizer.plan.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import io.productify.optimizer.load.Signal;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.engine.reactive.ReactivePolicy;
import io.productify.optimizer.plan.engine.reactive.ReactiveRules;
import io.productify.optimizer.plan.engine.reactive.Reconciliation;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import io.productify.optimizer.plan.engine.reactive.Signals;
import io.productify.optimizer.plan.engine.reactive.Timers;
import io.productify.optimizer.plan.safety.SafePlan;
import io.productify.optimizer.plan.safety.SafePlan.ServedSteps;
import io.productify.optimizer.plan.safety.SafetyShell;
import io.productify.optimizer.plan.safety.SafetyShell.Proposal;
import io.productify.optimizer.testing.RandomCases;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Plans of the proportional engine combined with random signals, with fixed seeds. */
class HybridTest {

  private static final int PROBLEMS = RandomCases.of(5000);
  private static final Engine PLANNER = new Proportional();
  private static final Engine HYBRID = new Hybrid(PLANNER);

  private record Case(PlanProblem problem, int[] planned, int[] hybrid, RuleInput ruleInput) {}

  private static void forEachCase(Consumer<Case> check) {
    for (long seed = 0; seed < PROBLEMS; seed++) {
      PlanProblem alone = PlanProblems.random(seed);
      if (crashes(alone.fleet())) {
        continue;
      }
      RuleInput ruleInput = ruleInput(alone, new Random(seed));
      PlanProblem problem =
          alone.withSignals(new ClusterSignals(Optional.of(ruleInput), Optional.empty()));
      check.accept(
          new Case(
              problem, PLANNER.plan(problem).counts(), HYBRID.plan(problem).counts(), ruleInput));
    }
  }

  private static boolean crashes(Fleet fleet) {
    return fleet.running() == 0 && fleet.pending() > 0;
  }

  @Test
  void aCrashLoopKeepsTheCount() {
    Fleet down = new Fleet(0, 3, new Limits(1, 20), new Ramp(20, 20));
    PlanProblem problem = PlanProblems.withFleet(PlanProblems.serving(3, 900, 900, 900, 900), down);
    RuleInput ruleInput = ruleInput(problem, new Random(1));
    Plan plan =
        HYBRID.plan(
            problem.withSignals(new ClusterSignals(Optional.of(ruleInput), Optional.empty())));
    assertThat(plan.counts()).containsOnly(3);
    assertThat(plan.notes()).extracting(Plan.Note::kind).contains(Plan.Note.Kind.NO_CHANGE);
  }

  @Test
  void theNotesNameTheFloorThatRaisedThePlan() {
    forEachCase(one -> {
      int floor = Hybrid.floor(one.ruleInput());
      boolean held =
          floor <= one.ruleInput().signals().total()
              && !java.util.Arrays.equals(one.hybrid(), one.planned());
      assertThat(
              HYBRID.plan(one.problem()).notes().stream()
                  .anyMatch(
                      note -> note.text().equals("no fewer than %d by the rules".formatted(floor))))
          .isEqualTo(held);
    });
  }

  private static RuleInput ruleInput(PlanProblem problem, Random random) {
    double level = random.nextBoolean() ? 25 : 120;
    Map<Signal, Double> measured = new EnumMap<>(Signal.class);
    for (Signal signal : Signal.values()) {
      if (random.nextInt(20) > 0) {
        measured.put(signal, level * random.nextDouble());
      }
    }
    measured.put(Signal.MEASURED, (double) problem.fleet().running());
    measured.put(Signal.FAILED, 0.0);
    measured.remove(Signal.WARMING_UP);
    measured.put(Signal.REJECTED, 0.0);
    measured.put(Signal.QUEUED, 0.0);
    Fleet fleet = problem.fleet();
    ReactivePolicy policy =
        ReactivePolicy.standard(Math.max(1, fleet.limits().min()), fleet.limits().ceiling());
    Timers timers =
        new Timers(
            Duration.ofHours(1),
            Duration.ofHours(1),
            Optional.empty(),
            Optional.empty(),
            Set.of(),
            Map.of());
    return new RuleInput(
        new Signals(fleet.running(), fleet.pending(), measured, Set.of()), policy, timers);
  }

  @Test
  void aPlanIsNeverLowered() {
    forEachCase(one -> {
      for (int t = 0; t < one.planned().length; t++) {
        assertThat(one.hybrid()[t]).isGreaterThanOrEqualTo(one.planned()[t]);
      }
    });
  }

  @Test
  void thePlanIsRaisedToTheFloorFromTheFirstStep() {
    int[] raised = {0};
    forEachCase(one -> {
      int asked = one.problem().fleet().limits().clamp(Hybrid.floor(one.ruleInput()));
      for (int t = one.problem().firstStep(); t < one.planned().length; t++) {
        assertThat(one.hybrid()[t]).isEqualTo(Math.max(one.planned()[t], asked));
        raised[0] += one.hybrid()[t] > one.planned()[t] ? 1 : 0;
      }
    });
    assertThat(raised[0]).isPositive();
  }

  @Test
  void replicasAreRemovedOnlyIfPlanAndRulesAgree() {
    int[] gone = {0};
    forEachCase(one -> {
      int total = one.ruleInput().signals().total();
      for (int t = one.problem().firstStep(); t < one.planned().length; t++) {
        if (one.hybrid()[t] < total && total <= one.problem().fleet().limits().ceiling()) {
          assertThat(one.planned()[t]).isLessThan(total);
          assertThat(Reconciliation.of(one.ruleInput()).count()).isLessThanOrEqualTo(total);
          assertThat(ReactiveRules.lowestSafeCount(one.ruleInput()))
              .isLessThanOrEqualTo(one.hybrid()[t]);
          gone[0]++;
        }
      }
    });
    assertThat(gone[0]).isPositive();
  }

  @Test
  void thePlanHasAllReplicasThatTheRulesAdd() {
    int[] added = {0};
    forEachCase(one -> {
      int total = one.ruleInput().signals().total();
      int asked = Reconciliation.of(one.ruleInput()).count();
      if (asked > total) {
        assertThat(Hybrid.floor(one.ruleInput())).isEqualTo(asked);
        added[0]++;
      }
    });
    assertThat(added[0]).isPositive();
  }

  @Test
  void thePlanThatReplacesAFailedOneKeepsTheRules() {
    Engine failing = FakeEngine.failing("exact");
    Fleet fleet = new Fleet(3, 0, new Limits(1, 20), new Ramp(20, 20));
    PlanProblem idle = PlanProblems.withFleet(PlanProblems.serving(3, 1, 1, 1, 1), fleet);
    int raised = 0;
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      RuleInput ruleInput = ruleInput(idle, random);
      PlanProblem problem =
          idle.withSignals(new ClusterSignals(Optional.of(ruleInput), Optional.empty()));
      for (Engine rescue : List.of(PLANNER, failing)) {
        SafePlan safe =
            new SafetyShell(rescue)
                .admit(
                    Proposal.of(new Hybrid(failing), problem),
                    problem,
                    new ServedSteps(1, 3, true));
        assertThat(safe.fallback()).isTrue();
        assertThat(safe.desired()[0]).isGreaterThanOrEqualTo(Hybrid.floor(ruleInput));
      }
      raised += Hybrid.floor(ruleInput) > 3 ? 1 : 0;
    }
    assertThat(raised).isPositive();
  }

  @Test
  void countsKeepTheLimits() {
    forEachCase(one -> {
      Limits limits = one.problem().fleet().limits();
      for (int count : one.hybrid()) {
        assertThat(count).isBetween(limits.min(), limits.ceiling());
      }
    });
  }

  @Test
  void aRaisedPlanHasItsOwnPrice() {
    forEachCase(one ->
        assertThat(HYBRID.plan(one.problem()).price())
            .contains(
                PlanPrice.of(
                    one.problem(),
                    one.hybrid(),
                    QueueService.cheapest(one.problem(), one.hybrid()))));
  }

  @Test
  void needsTheInputOfBothEnginesAndFailsWithoutSignals() {
    assertThat(HYBRID.needs()).containsExactlyInAnyOrder(Need.LOAD, Need.SIGNALS);
    assertThatExceptionOfType(NoPlanException.class)
        .isThrownBy(() -> HYBRID.plan(PlanProblems.random(1)))
        .withMessage("the signals were not read");
  }
}
