package io.productify.strategy.nomad;

import io.productify.strategy.policy.GroupName;
import java.util.Optional;

/**
 * A task group as Nomad shows it.
 *
 * @param desired the count that it is set to
 * @param running its allocations that run, without canaries
 * @param max the highest count that its policy allows
 * @param unplaced whether allocations were missing at the last look too
 * @param rollingOut whether a new version or a drain replaces its allocations, or a deploy is
 *     prepared
 * @param deployment the active one, and what ends it; empty for that of a recent order
 * @param changed whether a rollout or a deployment has begun or ended since the last look, or that
 *     of a recent order goes on
 */
public record GroupStatus(
    GroupName name,
    int desired,
    int running,
    int max,
    boolean unplaced,
    boolean rollingOut,
    Optional<String> deployment,
    boolean changed) {

  /**
   * Returns what keeps an order from taking effect, and what ends that.
   *
   * @param refused whether Nomad has not taken the last scale-up
   */
  public Optional<String> blockedBy(boolean refused) {
    if (unplaced && !rollingOut) {
      return Optional.of(
          "Nomad's scheduler, until it has placed all replicas (see nomad job status)");
    }
    return deployment.or(() ->
        Optional.of(
                desired >= max
                    ? "the policy's max of %d, until it is raised".formatted(max)
                    : "the agent, as in a cooldown or a dry run (see its log)")
            .filter(any -> refused));
  }
}
