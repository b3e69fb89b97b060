package io.productify.strategy;

import io.productify.control.State;
import io.productify.control.Workload;
import io.productify.control.Workload.Condition;
import io.productify.strategy.nomad.GroupStatus;
import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.optimizer.OptimizeRequest;
import io.productify.strategy.optimizer.OptimizeRequest.Replicas;
import io.productify.strategy.plan.Answer;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import io.productify.strategy.state.KeptChecks;
import java.util.Map;
import java.util.Optional;

/**
 * An evaluation, with all that is known of its task group.
 *
 * @param group empty if only the agent's count is known
 * @param policy empty unless the check was found inside a job
 */
record Question(
    CheckIdentity identity,
    StrategyConfig config,
    Evaluation evaluation,
    Optional<GroupStatus> group,
    Optional<JobPolicy> policy) {

  KeptChecks.Evaluated evaluated() {
    return new KeptChecks.Evaluated(
        identity, config, policy.or(() -> group.map(known -> JobPolicy.inAFile(known.name()))));
  }

  Workload workload() {
    return group
        .map(known ->
            Workload.setTo(known.desired(), known.running())
                .with(Condition.ROLLING_OUT, known.rollingOut()))
        .orElse(Workload.running(evaluation.current()))
        .with(Condition.HAS_DEMAND, evaluation.demandPresent())
        .with(Condition.PAUSED, Boolean.FALSE.equals(config.planning().overrides().get("enabled")));
  }

  /** Where Nomad is read, only the replicas of an order that it has taken are pending. */
  OptimizeRequest request(State state, boolean readsLoad) {
    int running = workload().running();
    boolean refused = state.orderRefused();
    boolean reset = config.follower().resetFrom(state, workload()).isPresent();
    Replicas replicas =
        group
            .map(known ->
                new Replicas(
                    running,
                    Math.max(0, known.desired() - running),
                    refused || known.unplaced(),
                    reset,
                    known.rollingOut(),
                    known.blockedBy(refused)))
            .orElse(new Replicas(running, state.pending(running), refused, reset));
    return new OptimizeRequest(identity, config, evaluation.samples(), replicas, policy, readsLoad);
  }

  /** An answer of "no change" repeats the agent's own count, which may be stale. */
  Answer forTheAgent(Answer answer) {
    int count = answer.direction() == Answer.Direction.NONE ? evaluation.current() : answer.count();
    return group
        .map(known ->
            new Answer(count, answer.direction(), answer.reason(), answer.meta())
                .about(
                    Map.of("task_group", known.name().text(), "rolling_out", known.rollingOut())))
        .orElse(answer);
  }
}
