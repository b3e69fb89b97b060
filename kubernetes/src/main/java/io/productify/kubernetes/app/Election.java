package io.productify.kubernetes.app;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElector;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.client.OptimizerOptions;
import java.time.Duration;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The election of the one controller that acts, by a Lease in the controller's namespace. */
final class Election {

  private static final String LEASE = "productify-controller";

  private final KubernetesClient client;
  private final String namespace;
  private final LeaderElector elector;
  private final CompletableFuture<Boolean> won = new CompletableFuture<>();
  private final CompletableFuture<Boolean> lost = new CompletableFuture<>();
  private volatile CompletableFuture<?> campaign = new CompletableFuture<>();

  Election(KubernetesClient client, int leaseSeconds, Log log) {
    this.client = client;
    this.namespace = Objects.requireNonNullElse(client.getNamespace(), "default");
    String identity = OptimizerOptions.env("HOSTNAME", "controller") + "_" + UUID.randomUUID();
    Duration lease = Duration.ofSeconds(leaseSeconds);
    // The proportions of Kubernetes' own controllers: 15, 10 and 2 s. A longer lease does not delay
    // the successor of a leader that resigns.
    this.elector =
        client
            .leaderElector()
            .withConfig(
                new LeaderElectionConfigBuilder()
                    .withName(LEASE)
                    .withLock(new LeaseLock(namespace, LEASE, identity))
                    .withLeaseDuration(lease)
                    .withRenewDeadline(lease.multipliedBy(10).dividedBy(15))
                    .withRetryPeriod(
                        Duration.ofSeconds(Math.min(15, leaseSeconds))
                            .multipliedBy(2)
                            .dividedBy(15))
                    .withLeaderCallbacks(
                        new LeaderCallbacks(
                            () -> won.complete(true),
                            this::stopped,
                            leader -> log.info(announcement(leader, identity))))
                    .build())
            .build();
  }

  /** Returns when this controller is the leader. Fails at once if the lease cannot be read. */
  void await() {
    try {
      client.leases().inNamespace(namespace).withName(LEASE).get();
    } catch (KubernetesClientException e) {
      throw new Failure(
          "the Lease %s/%s cannot be read at %s".formatted(namespace, LEASE, client.getMasterUrl()),
          Objects.requireNonNullElse(e.getCause(), e));
    }
    campaign = elector.start();
    won.join();
  }

  /** Completes when this controller must no longer act. */
  CompletableFuture<?> lost() {
    return lost;
  }

  /** Lets the next leader begin at once. */
  void resign() {
    campaign.cancel(true);
    try {
      if (won.isDone() && !lost.isDone()) {
        elector.release();
      }
    } catch (KubernetesClientException e) {
      // The lease then runs out.
    }
  }

  private void stopped() {
    if (!campaign.isCancelled()) {
      lost.complete(true);
    }
  }

  private static String announcement(@Nullable String leader, String identity) {
    if (leader == null || leader.isEmpty()) {
      return "there is no leader";
    }
    return leader.equals(identity) ? "this is the leader" : "the leader is " + leader;
  }
}
