package io.productify.strategy;

import io.productify.client.CallFailure.Kind;
import io.productify.client.OptimizerConnection;
import io.productify.control.Follower;
import io.productify.control.Moment;
import io.productify.control.Plan;
import io.productify.control.Result;
import io.productify.control.State;
import io.productify.control.Workload;
import io.productify.strategy.StrategySetup.Settings;
import io.productify.strategy.WithoutPlan.Load;
import io.productify.strategy.nomad.GroupStatus;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.optimizer.CheckStates;
import io.productify.strategy.optimizer.CheckStates.Changed;
import io.productify.strategy.optimizer.Optimizer;
import io.productify.strategy.optimizer.PlanReply;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Answer.Source;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * START HERE: answers one evaluation. It asks the optimizer when the check needs a plan, and lets
 * the {@link Follower} find the count.
 */
final class PredictiveStrategy {

  private static final Failed LATE =
      new Failed(Kind.RUN_DEADLINE, "optimizer timed out (run_deadline)");

  /** Nomad gets a quarter of the deadline. After that the count of the agent applies. */
  private static final int NOMADS_PART = 4;

  private final Supplier<Settings> settings;
  private final CheckStates states;
  private final EvaluationLog log;
  private final Function<Duration, CompletableFuture<Duration>> timers;

  PredictiveStrategy(Supplier<Settings> settings, Supplier<Moment> clock, EvaluationLog log) {
    this(settings, clock, log, OptimizerConnection::systemTimer);
  }

  /**
   * @param timers starts a timer, which ends when it is completed
   */
  PredictiveStrategy(
      Supplier<Settings> settings,
      Supplier<Moment> clock,
      EvaluationLog log,
      Function<Duration, CompletableFuture<Duration>> timers) {
    this.settings = settings;
    this.states = new CheckStates(clock);
    this.log = log;
    this.timers = timers;
  }

  /** Returns the present on the machine's clocks. */
  static Moment now() {
    return new Moment(System.nanoTime(), Instant.now());
  }

  /** Returns whether the check's block is parsed already. If so, an evaluation never blocks. */
  boolean knows(Evaluation evaluation) {
    return settings.get().knows(evaluation.block());
  }

  /**
   * Returns the answer within the check's run_deadline, unless it {@link #waitInLine waits in
   * line}.
   */
  CompletableFuture<Answer> evaluate(Evaluation evaluation) throws InvalidConfigException {
    // Read once, so that a reload during an evaluation does not mix two configurations.
    Settings now = settings.get();
    StrategyConfig config;
    try {
      config = now.of(evaluation.block(), odd -> log.odd(evaluation.check(), odd));
    } catch (InvalidConfigException e) {
      reportMistake(now, evaluation, e.words());
      throw e;
    }
    CheckIdentity identity = CheckIdentity.of(evaluation.check(), config.application());
    if (evaluation.samples().isEmpty()) {
      log.noSamples(evaluation.check());
      Answer none =
          Answer.noChange(evaluation.current(), "no samples from the check's query")
              .about(namesOf(identity));
      log.answered(none);
      return CompletableFuture.completedFuture(none);
    }
    CompletableFuture<Optional<GroupStatus>> status =
        now.groups().statusOf(identity, evaluation, states.now());
    Duration deadline = config.planning().runDeadline();
    Moment begun = states.now();
    boolean known = status.isDone();
    return (known ? status : within(deadline.dividedBy(NOMADS_PART), status, Optional.empty()))
        .thenCompose(group -> {
          List<JobPolicy> found = now.groups().policiesOf(evaluation);
          Optional<JobPolicy> policy =
              found.stream()
                  .findFirst()
                  .or(() ->
                      now.withoutPlan()
                          .kept()
                          .policy(identity)
                          .filter(_ -> now.groups().isUnread()));
          StrategyConfig limited =
              found.size() > 1
                  ? config.refusedFor(ofSeveralJobs(found))
                  : policy.map(JobPolicy::limits).map(config::within).orElse(config);
          return follow(
              new Question(identity, limited, evaluation, group, policy),
              now,
              known ? deadline : deadline.minus(states.now().since(begun.nanos())));
        });
  }

  /**
   * The agent does not tell which of the jobs it asks for, and the plan of one could ruin another.
   * Without a plan, a count only rises.
   */
  private static String ofSeveralJobs(List<JobPolicy> found) {
    return "%s and %s have the same check, so the plugin cannot tell them apart: give each check its own name"
        .formatted(found.get(0).name().text(), found.get(1).name().text());
  }

  /** Lets the optimizer show a mistake with its job. Nothing waits for that. */
  private void reportMistake(Settings now, Evaluation evaluation, String words) {
    now.ofNames(evaluation.block())
        .ifPresent(config -> {
          CheckIdentity identity = CheckIdentity.of(evaluation.check(), config.application());
          var _ =
              now.groups()
                  .statusOf(identity, evaluation, states.now())
                  .thenAccept(group -> {
                    Optional<JobPolicy> policy =
                        now.groups().policiesOf(evaluation).stream().findFirst();
                    if (policy.isPresent() || group.isPresent()) {
                      Question question =
                          new Question(
                              identity, config.refusedFor(words), evaluation, group, policy);
                      log.failed(question, words);
                      now.withoutPlan()
                          .kept()
                          .evaluated(question.evaluated(), stateOf(identity, now), states.now());
                      var _ = now.optimizer().request(question.request(State.NONE, false));
                    }
                  });
        });
  }

  /** A check that this process has not seen yet begins with what the last one has kept. */
  private State stateOf(CheckIdentity identity, Settings now) {
    State known = states.of(identity);
    return known.equals(State.NONE)
        ? now.withoutPlan().kept().state(identity, states.now())
        : known;
  }

  private CompletableFuture<Answer> follow(Question question, Settings now, Duration deadline) {
    Moment seenAt = states.now();
    WithoutPlan reserve = now.withoutPlan();
    states.update(question.identity(), _ -> stateOf(question.identity(), now));
    if (question.group().filter(GroupStatus::changed).isPresent()) {
      boolean ended = question.group().flatMap(GroupStatus::deployment).isEmpty();
      states.update(
          question.identity(), past -> (ended ? past.unblocked(seenAt) : past).outdated());
    }
    State state =
        observe(question.identity(), question.config().follower(), question.workload(), seenAt);
    if (!state.needsPlan(seenAt)) {
      return CompletableFuture.completedFuture(
          kept(question, reserve, answer(question, Optional.empty(), Optional.empty(), seenAt)));
    }
    Optimizer optimizer =
        request ->
            now.optimizer()
                .request(request)
                .whenComplete((reply, _) -> {
                  if (reply instanceof Planned planned && !planned.keepsRule()) {
                    reserve.kept().planned(question.identity(), planned.rule(), states.now());
                  }
                });
    CompletableFuture<PlanReply> asked =
        states.ask(question.request(state, reserve.source().isPresent()), optimizer);
    CompletableFuture<Optional<Load>> load =
        reserve
            .rule(question, seenAt)
            .map(rule -> loadUnlessPlanned(asked.copy(), () -> reserve.read(rule), deadline))
            .orElseGet(() -> CompletableFuture.completedFuture(Optional.empty()));
    return (question.config().planning().waitsInLine() && state.step(seenAt).isEmpty()
            ? waitInLine(deadline, asked, question.config())
            : within(deadline, asked, LATE))
        .thenCombine(
            load,
            (reply, read) ->
                kept(
                    question,
                    reserve,
                    answer(
                        question,
                        Optional.of(reply),
                        read.filter(_ -> reserve.rule(question, states.now()).isPresent()),
                        states.now())));
  }

  private Answer kept(Question question, WithoutPlan reserve, Answer answer) {
    reserve.kept().evaluated(question.evaluated(), states.of(question.identity()), states.now());
    return answer;
  }

  /** An optimizer that hangs takes the whole deadline, so the load is read in its second half. */
  private CompletableFuture<Optional<Load>> loadUnlessPlanned(
      CompletableFuture<PlanReply> asked,
      Supplier<CompletableFuture<Optional<Load>>> read,
      Duration deadline) {
    Duration half = deadline.dividedBy(2);
    return within(half, asked, LATE)
        .thenCompose(early ->
            early instanceof Planned planned && !planned.plan().isBlind()
                ? CompletableFuture.completedFuture(Optional.empty())
                : within(half, read.get(), Optional.empty()));
  }

  /**
   * The agent evaluates all of its policies at once, so after a start most requests wait behind
   * others. An optimizer that keeps answering with plans is not late, and the deadline begins anew.
   * The wait still ends, because a request is given up if it is not sent in time.
   */
  private CompletableFuture<PlanReply> waitInLine(
      Duration deadline, CompletableFuture<PlanReply> reply, StrategyConfig config) {
    long before = states.newestPlanFrom(config.optimizerOrigin());
    return within(deadline, reply.copy(), LATE)
        .thenCompose(given ->
            given.equals(LATE) && states.newestPlanFrom(config.optimizerOrigin()) > before
                ? waitInLine(config.planning().runDeadline(), reply, config)
                : CompletableFuture.completedFuture(given));
  }

  private State observe(CheckIdentity identity, Follower follower, Workload workload, Moment now) {
    State before =
        states.update(
            identity,
            past ->
                outdatedIfItScalesDown(
                    follower.observe(past, workload, now), follower, workload, now));
    State after = states.of(identity);
    if (after.orderRefused() && !before.orderRefused()) {
      log.orderRefused(identity, workload.running());
    }
    if (follower.resetFrom(before, workload).isEmpty()) {
      follower
          .resetFrom(after, workload)
          .ifPresent(from -> log.countReset(identity, from, workload.running()));
    }
    return after;
  }

  /**
   * A kept plan may be older than a rise of the load, or than the loss of a part of its metrics.
   * The policy's other checks then see too little load as well, and no longer hold the count.
   */
  private static State outdatedIfItScalesDown(
      State state, Follower follower, Workload workload, Moment now) {
    boolean scalesDown = follower.follow(state, workload, "", now).count() < workload.current();
    return scalesDown ? state.outdated() : state;
  }

  private <T> CompletableFuture<T> within(Duration deadline, CompletableFuture<T> result, T late) {
    CompletableFuture<Duration> timer = timers.apply(deadline);
    var _ = timer.thenRun(() -> result.complete(late));
    return result.whenComplete((given, failure) -> timer.complete(deadline));
  }

  /**
   * @param reply empty if the optimizer was not asked
   * @param load empty unless it was read for lack of a plan
   */
  private Answer answer(
      Question question, Optional<PlanReply> reply, Optional<Load> load, Moment now) {
    CheckIdentity identity = question.identity();
    Follower follower = question.config().follower();
    Workload workload = question.workload().needing(load.map(Load::needed).orElse(0));
    Optional<Failed> failed = reply.filter(Failed.class::isInstance).map(Failed.class::cast);
    failed.ifPresent(failure -> log.failed(question, failure.words()));
    Source source = reply.isPresent() && failed.isEmpty() ? Source.FRESH : Source.CACHED;
    Answer answer =
        states.change(
            identity,
            state -> {
              Failed failure = failed.orElse(LATE);
              Result result = follower.follow(state, workload, failure.words(), now);
              Optional<Plan.Step> step = state.step(now);
              if (step.isEmpty()) {
                log.fellBack(failure.kind().label());
              } else if (source == Source.CACHED) {
                log.servedFromCache(state.planAge(now));
              }
              Answer given =
                  step.map(inForce -> Answer.planned(result, inForce, source, workload.current()))
                      .orElseGet(
                          () -> Answer.unplanned(result, failure.words(), workload.current()));
              Answer explained =
                  load.filter(_ -> result.isCorrectedBy(Result.Rule.LOAD))
                      .map(read -> given.noting(read.words()))
                      .orElse(given);
              return new Changed<>(
                  withCause(explained, follower.resetFrom(state, workload), state), result.next());
            });
    Answer named = question.forTheAgent(answer).about(namesOf(identity));
    log.answered(named);
    return named;
  }

  /** Says why a scale-up is needed again. */
  private static Answer withCause(Answer answer, OptionalInt resetFrom, State state) {
    if (answer.direction() != Answer.Direction.UP) {
      return answer;
    }
    Answer restoring =
        resetFrom.isPresent()
            ? answer.noting(
                "the count fell from " + resetFrom.getAsInt() + " without a scaling request")
            : answer;
    return state.orderRefused()
        ? restoring.noting(
            "Nomad starts no replica for this scale-up: a deployment, a cooldown or the policy's max"
                + " may hold it back")
        : restoring;
  }

  // The agent drops its own policy id from an external plugin's answer.
  private static Map<String, Object> namesOf(CheckIdentity identity) {
    Application application = identity.application();
    Map<String, Object> names = new HashMap<>();
    names.put("load", application.load());
    names.put("namespace", application.namespace());
    names.put("job", application.job());
    names.values().removeIf(""::equals);
    names.put("check", identity.check().name());
    names.put("app", application.name());
    names.put("group", application.group());
    names.put("task", application.task());
    return names;
  }
}
