package io.productify.strategy;

import io.productify.strategy.BaseService.Settings;
import io.productify.strategy.optimizer.OptimizeRequest;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.optimizer.Optimizer;
import io.productify.strategy.optimizer.PlanCache;
import io.productify.strategy.optimizer.PlanReply;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.optimizer.PlanReply.Kind;
import io.productify.strategy.optimizer.PlanReply.Planned;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.plan.Evaluation.Moment;
import io.productify.strategy.plan.Evaluation.Situation;
import io.productify.strategy.plan.Histories;
import io.productify.strategy.plan.Histories.History;
import io.productify.strategy.plan.Proposal.Candidate;
import io.productify.strategy.plan.Proposal.Source;
import io.productify.strategy.plan.StepPlan.PlanStep;
import io.productify.strategy.policy.InvalidConfigException;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity.Application;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * START HERE: answers one evaluation. The count comes from the plan in force, else from a new plan
 * of the optimizer, else from the fallback rule. The check's limits apply to all three.
 */
final class PredictiveStrategy {

  /** The plans and histories of all checks, and their clock. */
  record Memory(PlanCache plans, Histories<CheckIdentity> histories, Supplier<Moment> clock) {

    private static final int MOST_HISTORIES = 10_000;

    Memory(Supplier<Moment> clock) {
      this(new PlanCache(() -> clock.get().nanos()), new Histories<>(MOST_HISTORIES), clock);
    }

    /** Returns an empty memory with the machine's clocks. */
    static Memory ofThisMachine() {
      return new Memory(() -> new Moment(System.nanoTime(), Instant.now()));
    }
  }

  private final Supplier<Settings> settings;
  private final Memory memory;
  private final EvaluationLog log;

  PredictiveStrategy(Supplier<Settings> settings, Memory memory, EvaluationLog log) {
    this.settings = settings;
    this.memory = memory;
    this.log = log;
  }

  /** Returns whether the check's block is parsed already. If so, an evaluation never blocks. */
  boolean knows(Evaluation evaluation) {
    return settings.get().knows(evaluation.block());
  }

  /** Returns the answer within the check's run_deadline. */
  CompletableFuture<Answer> evaluate(Evaluation evaluation) throws InvalidConfigException {
    // Read once, so that a reload during an evaluation does not mix two configurations.
    Settings now = settings.get();
    StrategyConfig config = now.of(evaluation.block(), odd -> log.odd(evaluation.check(), odd));
    CheckIdentity identity = CheckIdentity.of(evaluation.check(), config.application());
    if (evaluation.samples().isEmpty()) {
      log.noSamples(evaluation.check());
      Answer none =
          Answer.noChange(evaluation.current(), "no samples from the check's query")
              .about(namesOf(identity));
      log.answered(none);
      return CompletableFuture.completedFuture(none);
    }
    boolean demandPresent = evaluation.demandPresent();
    observe(identity, config, evaluation);
    return candidate(requestOf(identity, config, evaluation), now.optimizer())
        .thenApply(
            candidate -> {
              Situation situation =
                  new Situation(evaluation.current(), demandPresent, memory.clock().get());
              return memory
                  .histories()
                  .decide(identity, past -> config.rules().decide(past, candidate, situation));
            })
        .thenApply(
            answer -> {
              Answer named = answer.about(namesOf(identity));
              log.answered(named);
              return named;
            });
  }

  /** Notices a refused order or a reset count, and lets the optimizer hear of it at once. */
  private void observe(CheckIdentity identity, StrategyConfig config, Evaluation evaluation) {
    Situation situation =
        new Situation(evaluation.current(), evaluation.demandPresent(), memory.clock().get());
    History before =
        memory.histories().update(identity, past -> config.rules().observe(past, situation));
    History after = memory.histories().of(identity);
    if (after.orderRefused() && !before.orderRefused()) {
      log.orderRefused(identity, evaluation.current());
      memory.plans().outdate(identity);
    }
    if (after.resetFrom().isPresent() && before.resetFrom().isEmpty()) {
      log.countReset(identity, after.resetFrom().get(), evaluation.current());
      memory.plans().outdate(identity);
    }
  }

  private OptimizeRequest requestOf(
      CheckIdentity identity, StrategyConfig config, Evaluation evaluation) {
    int running = evaluation.current();
    History history = memory.histories().of(identity);
    boolean reset = history.resetFrom().isPresent();
    // The replicas that a reset took are not on their way.
    int pending =
        config
            .rules()
            .onItsWay(history, running, memory.clock().get())
            .filter(asked -> !reset)
            .map(asked -> asked.pending(running))
            .orElse(0);
    Replicas replicas = new Replicas(running, pending, history.orderRefused(), reset);
    return new OptimizeRequest(identity, config, evaluation.samples(), replicas);
  }

  private CompletableFuture<Candidate> candidate(OptimizeRequest request, Optimizer optimizer) {
    CheckIdentity identity = request.identity();
    Optional<PlanStep> covered = memory.plans().upToDate(identity);
    if (covered.isPresent()) {
      log.servedFromCache(memory.plans().ageNow(identity));
      return CompletableFuture.completedFuture(new Candidate.Planned(Source.CACHED, covered.get()));
    }
    Duration deadline = request.config().planning().runDeadline();
    Failed late = new Failed(Kind.RUN_DEADLINE, "optimizer timed out (run_deadline)");
    return memory
        .plans()
        .ask(request, optimizer)
        .completeOnTimeout(late, deadline.toMillis(), TimeUnit.MILLISECONDS)
        .thenApply(reply -> weigh(reply, identity));
  }

  private Candidate weigh(PlanReply reply, CheckIdentity identity) {
    Optional<PlanStep> covered = memory.plans().stepNow(identity);
    if (reply instanceof Planned planned) {
      PlanStep first = new PlanStep(planned.plan(), 0);
      return new Candidate.Planned(Source.FRESH, covered.orElse(first));
    }
    Failed failed = (Failed) reply;
    log.failed(identity, failed.words());
    if (covered.isPresent()) {
      log.servedFromCache(memory.plans().ageNow(identity));
      return new Candidate.Planned(Source.CACHED, covered.get());
    }
    log.fellBack(failed.kind().label());
    return new Candidate.Unplanned(failed.words());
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
