package io.productify.strategy.nomad;

import io.productify.client.Failure;
import io.productify.control.Moment;
import io.productify.strategy.plan.Evaluation;
import io.productify.strategy.policy.GroupName;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** START HERE: finds the task group of each check, and reads it. A check has one read at a time. */
public final class NomadGroups implements TaskGroups {

  public static final String UNREAD =
      "Nomad is not read, so counts can be stale and deployments are unknown: ";

  private static final int MAX_CHECKS = 10_000;
  private static final Duration WARNING_PAUSE = Duration.ofHours(1);

  private final NomadApi nomad;
  private final ScalingPolicies policies;
  private final Executor threads;
  private final Consumer<String> warn;
  private final Set<CheckIdentity> underWay = ConcurrentHashMap.newKeySet();
  private final Map<CheckIdentity, GroupWatch> watches = new LinkedHashMap<>(16, 0.75f, true);
  private final Map<String, Moment> failingSince = new HashMap<>();
  private final Set<String> warned = new HashSet<>();

  /**
   * @param namespace the agent's; {@code *} for all
   * @param threads few, because the agent needs most of the connections that Nomad allows a machine
   */
  public NomadGroups(NomadApi nomad, String namespace, Executor threads, Consumer<String> warn) {
    this.nomad = nomad;
    this.policies = new ScalingPolicies(nomad, namespace, cause -> warn.accept(UNREAD + cause));
    this.threads = threads;
    this.warn = warn;
  }

  @Override
  public CompletableFuture<Optional<GroupStatus>> statusOf(
      CheckIdentity identity, Evaluation evaluation, Moment now) {
    return underWay.add(identity)
        ? CompletableFuture.supplyAsync(() -> read(identity, evaluation, now), threads).copy()
        : UNKNOWN.statusOf(identity, evaluation, now);
  }

  private Optional<GroupStatus> read(CheckIdentity identity, Evaluation evaluation, Moment now) {
    try {
      JobPolicy target = targetOf(identity, policies.targetsOf(evaluation, now));
      return watchOf(identity, target.name())
          .look(evaluation.current(), target.limits().max(), now);
    } catch (RuntimeException e) {
      warnSeldom(Failure.explain(e), now);
      return Optional.empty();
    } finally {
      underWay.remove(identity);
    }
  }

  @Override
  public List<JobPolicy> policiesOf(Evaluation evaluation) {
    return policies.lastFound(evaluation);
  }

  @Override
  public boolean isUnread() {
    return policies.isUnread();
  }

  @Override
  public boolean isRemoved(JobPolicy policy, Moment now) {
    try {
      return policies.isRemoved(policy, now);
    } catch (Failure e) {
      warnSeldom(Failure.explain(e), now);
      return false;
    }
  }

  private JobPolicy targetOf(CheckIdentity identity, List<JobPolicy> found) {
    if (found.size() == 1) {
      return found.get(0);
    }
    return identity
        .namedGroup()
        .filter(any -> found.isEmpty())
        .map(JobPolicy::inAFile)
        .orElseThrow(() ->
            policies
                .failure()
                .orElseGet(() ->
                    new Failure(
                        "the check of %s is found in %d jobs: set namespace, job and group in its strategy block"
                            .formatted(identity.application().name(), found.size()))));
  }

  private synchronized GroupWatch watchOf(CheckIdentity identity, GroupName name) {
    GroupWatch known = watches.get(identity);
    GroupWatch watch =
        known != null && known.name().equals(name) ? known : new GroupWatch(nomad, name);
    watches.put(identity, watch);
    if (watches.size() > MAX_CHECKS) {
      watches.remove(watches.keySet().iterator().next());
    }
    return watch;
  }

  /** A new policy is missing until the next list, so only a failure that outlasts it is told. */
  private synchronized void warnSeldom(String cause, Moment now) {
    Moment first = failingSince.getOrDefault(cause, now);
    Duration lasted = now.since(first.nanos());
    failingSince.put(cause, first);
    if (lasted.compareTo(WARNING_PAUSE) >= 0 || failingSince.size() > MAX_CHECKS) {
      failingSince.clear();
      warned.clear();
    } else if (lasted.compareTo(ScalingPolicies.FRESH) > 0 && warned.add(cause)) {
      warn.accept(UNREAD + cause);
    }
  }
}
