package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The port to the API server. Its calls fail with {@code Failure}. Thread-safe. */
public interface Cluster {

  /** An event of an object; a warning unless it is normal. */
  record Event(boolean normal, String reason, String message) {}

  /**
   * Reads the cluster, and then names each resource, and each workload with any autoscaler: once at
   * the start, and after every change that concerns it.
   *
   * @return completes if a watch ends for good
   */
  CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed, Consumer<Target> around);

  Optional<Autoscaler> autoscaler(Autoscaler.Name name);

  List<Autoscaler> autoscalers(Target target);

  /** Returns the HPAs and ScaledObjects of a workload, without the HPA of a known ScaledObject. */
  List<PodAutoscaler> podAutoscalers(Target target);

  /** Returns the workloads that have one, or a resource. */
  Set<Target> targets();

  /** Returns those of a Deployment, a StatefulSet or an Argo Rollout. */
  Wishes wishes(Target target);

  Wishes wishes(String namespace);

  /**
   * Says why a kind that may have a label for a workload could not be listed yet. One that is not
   * installed, or that the controller may not list, has no labels.
   */
  Optional<String> unread(Target target);

  /** Returns the user's own workload, if Flagger has made this one of it. */
  default Optional<Target> canaryOf(Target primary) {
    return primary
        .canary()
        .filter(any -> podAutoscalers(primary).stream().anyMatch(one -> one.traits().primary()));
  }

  default boolean isCanary(Target target) {
    return canaryOf(target.primary()).isPresent();
  }

  /** Returns the Services and routes that lead to a workload, as far as they may be read. */
  Links links(Target target);

  List<Node> nodes();

  /**
   * Names an HPA with the same target as a resource, unless that observes it or assists it. Else it
   * names the resource that comes before it: one that a person wrote, one that does not observe,
   * and then the oldest.
   */
  Optional<String> rival(Autoscaler resource);

  /** Returns the target of a resource. One that a watch shows to be unchanged is not read again. */
  Workload workload(Autoscaler resource, Optional<Workload> known);

  /** Sets the count. Fails with a conflict if the workload has changed since it was read. */
  void scale(Workload workload, int replicas);

  /** Lets the first so many pods of an order go first when a Deployment is scaled down. */
  void removeFirst(Target target, Workload workload, List<String> order, int count);

  /** Fails if the controller may not write the minimum. */
  void requireRightToPatch(PodAutoscaler scaler);

  /**
   * Sets a minimum, and saves the user's own one; it is at least that. Fails with a conflict if the
   * object has changed since it was read.
   */
  void setMinimum(PodAutoscaler scaler, int replicas);

  /** Gives the user's own minimum back, and removes the record of the writes. Fails likewise. */
  void restoreMinimum(PodAutoscaler scaler);

  /** Makes the resource of a label. Fails with a conflict if its name is taken. */
  void create(Autoscaler.Name name, Json spec);

  /** Fails if the spec has changed since it was read. */
  void replaceSpec(Autoscaler resource, Json spec);

  /** Takes the controller's label from a resource. */
  void disown(Autoscaler resource);

  void delete(Autoscaler resource);

  /** Tells whether the controller's own Deployment has been scaled to 0, or deleted. */
  boolean isSwitchedOff();

  /** Reads the status of a resource from the API server. */
  Json status(Autoscaler resource);

  /** Replaces the status of a resource, unless another one has taken its name. */
  void writeStatus(Autoscaler resource, Json status);

  void record(Reference about, Event event, Instant now);
}
