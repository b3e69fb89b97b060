package io.productify.strategy.optimizer;

import static io.productify.strategy.testing.Checks.block;
import static io.productify.strategy.testing.Checks.plan;
import static io.productify.strategy.testing.Checks.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.productify.client.CallFailure.Kind;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.plan.Evaluation.Check;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class CheckStatesTest {

  private static final Map<String, String> BLOCK = block("http://127.0.0.1");

  // A monotonic clock may start anywhere, below zero too.
  private static final long START = -5_000_000_000L;

  private final AtomicLong now = new AtomicLong(START);
  private final List<CompletableFuture<PlanReply>> sent = new ArrayList<>();
  private final CheckStates book = new CheckStates(() -> new Moment(now.get(), Instant.EPOCH));
  private final OptimizeRequest web = request("web", BLOCK);
  private final OptimizeRequest worker = request("worker", BLOCK);

  private CompletableFuture<PlanReply> ask(OptimizeRequest request) {
    return book.ask(
        request,
        asked -> {
          CompletableFuture<PlanReply> reply = new CompletableFuture<>();
          sent.add(reply);
          return reply;
        });
  }

  private Optional<Plan.Step> stepNow(CheckIdentity identity) {
    return book.of(identity).step(book.now());
  }

  private void put(CheckIdentity identity, Plan plan) {
    book.update(identity, state -> state.keeping(plan, book.now()));
  }

  @Test
  void callersOfOneCheckShareOneRequest() {
    CompletableFuture<PlanReply> first = ask(web);
    CompletableFuture<PlanReply> second = ask(web);
    sent.get(0).complete(new Planned(plan(15, 3)));

    assertThat(sent).hasSize(1);
    assertThat(first.join()).isEqualTo(second.join()).isInstanceOf(Planned.class);
  }

  @Test
  void checksDoNotWaitForEachOther() {
    CompletableFuture<PlanReply> slow = ask(web);
    CompletableFuture<PlanReply> quick = ask(worker);
    sent.get(1).complete(new Planned(plan(15, 9)));

    assertThat(quick).isCompleted();
    assertThat(slow).isNotDone();
    assertThat(stepNow(worker.identity())).map(Plan.Step::count).contains(9);
    assertThat(stepNow(web.identity())).isEmpty();
  }

  @Test
  void keepsAnAnswerThatNobodyWaitsForAnyMore() {
    CompletableFuture<PlanReply> abandoned = ask(web);
    abandoned.cancel(true);
    sent.get(0).complete(new Planned(plan(15, 3)));

    assertThat(stepNow(web.identity())).map(Plan.Step::count).contains(3);
  }

  @Test
  void aPlanThatMissesItsDeadlineServesUntilTheNextEvaluationHasANewOne() {
    var _ = ask(web);
    now.addAndGet(TimeUnit.SECONDS.toNanos(5));
    sent.get(0).complete(new Planned(plan(15, 3)));

    CompletableFuture<PlanReply> next = ask(web);
    assertThat(next).isNotDone();
    assertThat(stepNow(web.identity())).map(Plan.Step::count).contains(3);

    sent.get(1).complete(new Planned(plan(15, 4)));
    assertThat(ask(web)).isCompletedWithValue(next.join());
    assertThat(sent).hasSize(2);
  }

  @Test
  void oneCallersImpatienceDoesNotEndTheOthersWait() {
    CompletableFuture<PlanReply> impatient = ask(web);
    CompletableFuture<PlanReply> patient = ask(web);
    impatient.cancel(true);
    sent.get(0).complete(new Planned(plan(15, 3)));

    assertThat(patient.join()).isInstanceOf(Planned.class);
  }

  @Test
  void asksAfreshOnceThePlanHasRunOut() {
    CompletableFuture<PlanReply> first = ask(web);
    sent.get(0).complete(new Planned(plan(15, 3)));
    now.addAndGet(TimeUnit.SECONDS.toNanos(15));
    assertThat(first).isCompleted();
    assertThat(stepNow(web.identity())).isEmpty();

    CompletableFuture<PlanReply> second = ask(web);
    sent.get(1).complete(new Planned(plan(15, 4)));

    assertThat(second).isCompleted();
    assertThat(stepNow(web.identity())).map(Plan.Step::count).contains(4);
  }

  @Test
  void doesNotAskForAPlanThatHasJustArrived() {
    CompletableFuture<PlanReply> first = ask(web);
    sent.get(0).complete(new Planned(plan(15, 3)));

    assertThat(ask(web)).isCompletedWithValue(first.join());
    assertThat(sent).hasSize(1);
  }

  @Test
  void asksAgainAfterAFailure() {
    CompletableFuture<PlanReply> first = ask(web);
    sent.get(0).complete(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));

    assertThat(first.join()).isEqualTo(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));
    assertThat(ask(web)).isNotDone();
    assertThat(sent).hasSize(2);
  }

  @Test
  void aBugInTheClientIsAFailureAndNotAHangingCall() {
    Optimizer broken =
        request -> {
          throw new IllegalStateException("EOF");
        };

    assertThat(book.ask(web, broken))
        .isCompletedWithValue(new Failed(Kind.UNREACHABLE, "optimizer unreachable"));
    assertThat(book.ask(web, broken)).isCompleted();
  }

  @Test
  void keepsTenThousandPlansAndLetsTheOneGoThatWasNotReadForTheLongestTime() {
    Optimizer atOnce = request -> CompletableFuture.completedFuture(new Planned(plan(15, 3)));
    for (int i = 0; i < 10_000; i++) {
      assertThat(book.ask(request("check-" + i, BLOCK), atOnce)).isCompleted();
    }
    assertThat(stepNow(request("check-0", BLOCK).identity())).isPresent();

    assertThat(book.ask(web, atOnce)).isCompleted();

    assertThat(stepNow(web.identity())).isPresent();
    assertThat(stepNow(request("check-0", BLOCK).identity())).isPresent();
    assertThat(stepNow(request("check-1", BLOCK).identity())).isEmpty();
  }

  // The limits of the book

  private static CheckIdentity check(Object name) {
    return new CheckIdentity(
        new Check(name.toString(), "prometheus", "up"), new Application("shop", "web", ""));
  }

  private Optional<Plan.Step> stepAt(Object name, long nanos) {
    now.set(nanos);
    return stepNow(check(name));
  }

  @Test
  void keepsIdentitiesApart() {
    put(check("a"), plan(15, 3));
    put(check("b"), plan(15, 9));

    assertThat(stepAt("a", START)).map(Plan.Step::count).contains(3);
    assertThat(stepAt("b", START)).map(Plan.Step::count).contains(9);
    assertThat(stepAt("c", START)).isEmpty();
  }

  @Test
  void dropsPlansThatTogetherHaveMoreStepsThanFitIntoMemory() {
    int most = CheckStates.MAX_STEPS / 200;
    Plan longPlan = plan(15, Collections.nCopies(200, 1).toArray(Integer[]::new));
    for (int key = 0; key < most; key++) {
      put(check(key), longPlan);
      put(check(key), longPlan);
    }
    assertThat(book.size()).isEqualTo(most);

    put(check(most), plan(15, 1));

    assertThat(book.size()).isEqualTo(most);
    assertThat(stepAt(0, START)).isEmpty();
    assertThat(stepAt(1, START)).isPresent();
    assertThat(stepAt(most, START)).isPresent();
  }

  @Test
  void aNewPlanReplacesTheOld() {
    put(check("a"), plan(15, 1));
    put(check("a"), plan(15, 2));

    assertThat(stepAt("a", START)).map(Plan.Step::count).contains(2);
  }
}
