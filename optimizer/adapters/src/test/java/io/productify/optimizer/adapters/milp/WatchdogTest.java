package io.productify.optimizer.adapters.milp;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.ortools.linearsolver.MPModelProto;
import com.google.ortools.linearsolver.MPSolutionResponse;
import com.google.ortools.linearsolver.MPSolverResponseStatus;
import io.productify.optimizer.plan.engine.Engine;
import io.productify.optimizer.plan.engine.FakeEngine;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.PlanProblems;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.testing.PlayedTimers;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The answers of {@code milp} when the solver is late or fails. */
class WatchdogTest {

  /** A clock that stands still, so that only the wait for the solver counts. */
  private static long standingStill() {
    return 0;
  }

  /** The cheapest plan, without the proof, so that the solver is called. */
  private final Engine exact =
      FakeEngine.doing(
          "exact",
          problem -> {
            Plan plan = new ExactEngine().plan(problem);
            Plan.Solution unproven = new Plan.Solution("feasible", Double.NaN);
            return new Plan(plan.counts(), plan.price(), unproven, plan.notes());
          });

  private final PlanProblem patient = PlanProblems.serving(3, 300, 500, 700, 700);
  private final PlanProblem problem = impatient(patient);
  private final PlayedTimers timers = new PlayedTimers();
  private final CountDownLatch stuck = new CountDownLatch(1);
  private final AtomicInteger asked = new AtomicInteger();

  @Test
  void theExactPlanAnswersIfTheSolverDoesNotReturn() {
    Plan plan = planTooLate(engine(this::neverReturns));
    assertThat(plan.counts()).isEqualTo(exact.plan(problem).counts());
    assertThat(plan.notes())
        .extracting(Plan.Note::text)
        .singleElement()
        .asString()
        .matches("SCIP did not return within \\d+ ms, planned exactly");
    assertThat(plan.solution().status()).isEqualTo("feasible");
    stuck.countDown();
  }

  @Test
  void thePlainPlanAnswersWithoutAStartingEngine() {
    Plan plan =
        planTooLate(
            new MilpEngine(
                Optional.empty(), watched(this::neverReturns), WatchdogTest::standingStill));
    assertThat(plan.counts()).containsExactly(3, 5, 7, 7);
    assertThat(plan.notes())
        .extracting(Plan.Note::text)
        .singleElement()
        .asString()
        .matches("SCIP did not return within \\d+ ms, planned plainly");
    stuck.countDown();
  }

  @Test
  void theSolverIsNotCalledWhileTwoCallsAreStuck() throws InterruptedException {
    MilpEngine engine = engine(this::neverReturns);
    planTooLate(engine);
    planTooLate(engine);
    assertThat(engine.plan(problem).notes())
        .extracting(Plan.Note::text)
        .containsExactly(
            "SCIP is not called while 2 earlier calls have not returned, planned exactly");
    Await.until("both calls", () -> asked.get() == 2);

    stuck.countDown();
    while (engine.plan(problem).notes().toString().contains("not called")) {
      Thread.onSpinWait();
    }
    Await.until("another call", () -> asked.get() > 2);
  }

  @Test
  void theExactPlanAnswersIfTheSolverFails() {
    Plan plan =
        engine(
                (model, limit, integral) -> {
                  throw new UnsatisfiedLinkError("no jniortools");
                })
            .plan(patient);
    assertThat(plan.counts()).isEqualTo(exact.plan(patient).counts());
    assertThat(plan.notes())
        .extracting(Plan.Note::text)
        .containsExactly("SCIP failed (UnsatisfiedLinkError), planned exactly");
  }

  @Test
  void theExactPlanAnswersIfTheSolverFindsNoneInTime() {
    Plan plan =
        engine((model, limit, integral) -> answer(MPSolverResponseStatus.MPSOLVER_NOT_SOLVED))
            .plan(patient);
    assertThat(plan.counts()).isEqualTo(exact.plan(patient).counts());
    assertThat(plan.notes())
        .extracting(Plan.Note::text)
        .containsExactly("SCIP found no plan (not solved), planned exactly");
  }

  @Test
  void theSolverIsNotCalledWithoutTimeLeft() {
    AtomicLong anHourACall = new AtomicLong();
    MilpEngine engine =
        new MilpEngine(
            Optional.of(exact),
            watched(this::neverReturns),
            () -> anHourACall.addAndGet(Duration.ofHours(1).toNanos()));
    Plan plan = engine.plan(patient);
    assertThat(asked).hasValue(0);
    assertThat(plan.counts()).isEqualTo(exact.plan(problem).counts());
    assertThat(plan.notes())
        .extracting(Plan.Note::text)
        .containsExactly("no time was left for SCIP, planned exactly");
  }

  @ParameterizedTest(name = "bound {0} of the objective")
  @CsvSource({
    "0.5, 'SCIP ran out of time, its plan costs at most 100 % more than the cheapest'",
    "-1e20, 'SCIP ran out of time, and it is unknown how close its plan is to the cheapest'"
  })
  void aPlanAtTheTimeLimitNamesItsGap(double share, String text) {
    Scip scip = new Scip();
    Solver interrupted =
        (model, limit, integral) -> {
          MPSolutionResponse solved = scip.solve(model, limit, integral);
          return solved.toBuilder()
              .setStatus(MPSolverResponseStatus.MPSOLVER_FEASIBLE)
              .setBestObjectiveBound(share * solved.getObjectiveValue())
              .build();
        };
    // Expensive stops make the starting plan cost more than the plan of the solver.
    Plan plan =
        new MilpEngine(Optional.empty(), watched(interrupted), WatchdogTest::standingStill)
            .plan(PlanProblems.serving(2, 200, 800, 100, 800, 100));
    assertThat(plan.solution().status()).isEqualTo("feasible");
    assertThat(plan.notes()).extracting(Plan.Note::text).containsExactly(text);
  }

  @Test
  void aBugInTheStartingEngineIsNoFailure() {
    Engine throwing = FakeEngine.throwing("exact", new IllegalStateException());
    Engine endless =
        FakeEngine.doing(
            "exact",
            problem -> {
              throw new StackOverflowError();
            });
    for (Engine broken : List.of(throwing, endless)) {
      MilpEngine engine =
          new MilpEngine(Optional.of(broken), watched(new Scip()), WatchdogTest::standingStill);
      assertThat(engine.plan(patient).counts()).isEqualTo(exact.plan(patient).counts());
    }
  }

  private Watchdog watched(Solver solver) {
    return new Watchdog(solver, timers);
  }

  /** Lets the limit of 200 ms and the grace of 100 ms pass. */
  private Plan planTooLate(MilpEngine engine) {
    return timers.expireUntil(
        Duration.ofMillis(300), CompletableFuture.supplyAsync(() -> engine.plan(problem)));
  }

  private MilpEngine engine(Solver solver) {
    return new MilpEngine(Optional.of(exact), watched(solver), WatchdogTest::standingStill);
  }

  private MPSolutionResponse neverReturns(MPModelProto model, Duration limit, boolean integral) {
    asked.incrementAndGet();
    try {
      stuck.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return answer(MPSolverResponseStatus.MPSOLVER_NOT_SOLVED);
  }

  private static MPSolutionResponse answer(MPSolverResponseStatus status) {
    return MPSolutionResponse.newBuilder().setStatus(status).build();
  }

  private static PlanProblem impatient(PlanProblem problem) {
    PlanTerms terms = problem.terms();
    return problem.withTerms(
        new PlanTerms(terms.prices(), 1, OptionalLong.empty(), Duration.ofMillis(200)));
  }
}
