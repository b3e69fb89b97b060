package io.productify.optimizer.pipeline;

import io.productify.optimizer.learn.capacity.CapacityLearner;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.plan.engine.reactive.ReactiveState;
import io.productify.optimizer.plan.engine.reactive.RuleInput;
import io.productify.optimizer.plan.learning.Learned;
import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.request.LateException;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.Stage;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.StateChanges;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * The stage {@code commit}: passes a decision to the listeners, and changes the state of its
 * application. A dry run does neither.
 *
 * @param mode whether the answer is the plan or the current count
 * @param listener receives every decision: gauges, log, {@code /serving}, shadow engines
 */
public record Committer(Mode mode, DecisionListener listener, ApplicationRegistry states) {

  /** Returns the state that a request begins with. */
  CompletionStage<ApplicationState> load(PlanningContext context) {
    return states.load(
        context.target(),
        context.now(),
        Duration.ofSeconds(context.time().plannedSeconds()),
        context.request().options().dryRun());
  }

  /** Returns the answer, unless the request has been answered already. */
  Decision commit(
      PlanningContext context,
      CollectedMetrics metrics,
      Optional<Lesson> lesson,
      Decision decision) {
    decision.plan().faults().forEach(listener::engineFailed);
    context.begin(Stage.COMMIT);
    if (!context.timer().claimAnswer()) {
      throw new LateException(Stage.COMMIT);
    }
    boolean raises =
        decision.plan().desired()[0] > decision.problem().orElseThrow().fleet().withPending();
    Optional<MetricsUnavailableException> error = metrics.loadError().filter(any -> !raises);
    Optional<Decision> answer =
        error.isPresent() ? Optional.empty() : Optional.of(inMode(decision));
    UnaryOperator<ReactiveState> timers = metrics.cluster()::advance;
    commit(
        context,
        answer,
        new StateChanges(
            Optional.of(metrics.state().lease()),
            metrics.measurements(),
            before ->
                answer
                    .map(given -> after(given, timers.apply(before)))
                    .orElseGet(() -> timers.apply(before)),
            answer.stream().mapToInt(given -> given.desired()[0]).findAny(),
            lesson.map(learned -> learning(metrics.state(), answer.orElse(decision), learned))));
    return answer.orElseThrow(error::orElseThrow);
  }

  /** Only a load with outcomes or of CPU learns a startup time. */
  private static StateChanges.Learning learning(
      ApplicationState read, Decision answer, Lesson lesson) {
    // An assisted autoscaler may go below the answer before it has the new minimum.
    int ordered =
        answer.request().reported().assist().isPresent()
            ? 0
            : IntStream.of(answer.desired()).min().orElse(0);
    Learned next =
        lesson
            .next()
            .with(lesson.next().safety().answered(ordered, answer.stamp().now().getEpochSecond()));
    return new StateChanges.Learning(
        read.learned(),
        lesson.measurement().isPresent() || lesson.need().cpu().isPresent()
            ? next.with(
                after(answer, next.startup()), withoutOverruledProbe(answer, next.capacity()))
            : next,
        lesson.booking());
  }

  /** Returns the answer to a request whose time is up. */
  Decision commitLate(PlanningContext context, Decision held) {
    Decision answer = inMode(held);
    commit(context, Optional.of(answer), StateChanges.ofAnswer(answer.desired()[0]));
    return answer;
  }

  private void commit(PlanningContext context, Optional<Decision> answer, StateChanges changes) {
    if (!context.request().options().dryRun()) {
      // The listeners come first, because the log names the answer before this one.
      answer.ifPresent(listener::decided);
      states.commit(context.target(), changes, context.now());
    }
    listener.timed(context.timer().millis());
  }

  private Decision inMode(Decision decision) {
    return modeOf(decision.request()) == Mode.OBSERVE ? decision.observed() : decision;
  }

  private Mode modeOf(PlanRequest request) {
    return request.reported().observed() ? Mode.OBSERVE : mode;
  }

  /** Starts the cooldowns from an answer. With no running replica nothing was scaled. */
  private static ReactiveState after(Decision answer, ReactiveState state) {
    int count = answer.desired()[0];
    if (answer.ruleInput().isEmpty()) {
      return answer.plan().plan().isPresent() ? state.restored(count) : state;
    }
    RuleInput input = answer.ruleInput().get();
    int total = input.signals().total();
    // In observe mode the answer is the current count, so nothing changes.
    int target = count == answer.plan().desired()[0] ? count : total;
    return input.signals().running() == 0
        ? state
        : state.answered(new ReactiveState.Acted(total, target, answer.stamp().now()), input);
  }

  private static CapacityLearner withoutOverruledProbe(Decision answer, CapacityLearner known) {
    return answer.desired()[0] > answer.request().counts().current()
        ? known.withoutProbe(answer.stamp().now().getEpochSecond())
        : known;
  }

  /**
   * Follows the first order of an answer, or that of the observed or assisted autoscaler, to learn
   * the startup time.
   */
  private static StartupTime after(Decision answer, StartupTime before) {
    PlanRequest request = answer.request();
    int running = request.counts().current();
    boolean observed = request.reported().observed() || request.reported().assist().isPresent();
    int[] desired = observed ? new int[] {running + request.counts().pending()} : answer.desired();
    StartupTime known =
        before.waiting(
            running,
            request.reported().rollingOut() ? running : desired[0],
            answer.stamp().now().getEpochSecond());
    boolean open =
        known
            .order()
            .filter(
                order -> !Instant.ofEpochSecond(order.epochSecond()).isAfter(answer.stamp().now()))
            .isPresent();
    if (request.reported().orderRefused()
        || (!open && !observed && request.counts().pending() > 0)) {
      return known.withoutOrder();
    }
    int step =
        open
            ? 0
            : IntStream.range(0, desired.length)
                .filter(i -> desired[i] > running)
                .findFirst()
                .orElse(0);
    long orderedAt = answer.stamp().now().getEpochSecond() + (long) step * answer.stepSeconds();
    return (open ? known : known.withoutOrder()).answered(running, desired[step], orderedAt);
  }

  /** Publishes a request that has no answer. */
  void fail(PlanningContext context, Throwable cause) {
    if (!context.request().options().dryRun()) {
      listener.failed(DecisionSummary.ofFailure(context, modeOf(context.request()), cause));
    }
  }

  /** Returns the answer as soon as the other instances can read it, or after a short time limit. */
  CompletionStage<Decision> flush(Decision answer) {
    return states.flush(answer.request().target()).thenApply(done -> answer);
  }
}
