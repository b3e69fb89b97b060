package io.productify.strategy.optimizer;

import io.productify.strategy.nomad.JobPolicy;
import io.productify.strategy.plan.Evaluation.Sample;
import io.productify.strategy.policy.StrategyConfig;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.util.List;
import java.util.Optional;

/**
 * One request for a plan.
 *
 * @param identity the check and its application
 * @param config the check's configuration
 * @param samples the samples that came with the evaluation, oldest first
 * @param replicas the application's replicas
 * @param policy empty unless the check was found inside a job
 * @param readsLoad whether the plugin could follow a {@code LoadRule}
 */
public record OptimizeRequest(
    CheckIdentity identity,
    StrategyConfig config,
    List<Sample> samples,
    Replicas replicas,
    Optional<JobPolicy> policy,
    boolean readsLoad) {

  /** Creates the request of a plugin that reads neither Nomad nor Prometheus. */
  public OptimizeRequest(
      CheckIdentity identity, StrategyConfig config, List<Sample> samples, Replicas replicas) {
    this(identity, config, samples, replicas, Optional.empty(), false);
  }

  /**
   * The application's replicas.
   *
   * @param running replicas that run, at least 0
   * @param pending replicas that were asked for and do not run yet, at least 0
   * @param refused whether Nomad starts no replica for the last scale-up
   * @param reset whether the count fell without a scaling request and is not restored yet
   * @param rollingOut whether a new version or a drain replaces them
   * @param blockedBy what keeps an order from taking effect, and what ends that
   */
  public record Replicas(
      int running,
      int pending,
      boolean refused,
      boolean reset,
      boolean rollingOut,
      Optional<String> blockedBy) {

    /** Creates replicas of which only the agent's count is known. */
    public Replicas(int running, int pending, boolean refused, boolean reset) {
      this(running, pending, refused, reset, false, Optional.empty());
    }

    /** Creates replicas that follow their orders. */
    public Replicas(int running, int pending) {
      this(running, pending, false, false);
    }

    public Replicas {
      if (running < 0 || pending < 0) {
        throw new IllegalArgumentException(
            "replicas must be at least 0, were running " + running + ", pending " + pending);
      }
    }
  }
}
