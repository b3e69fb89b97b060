package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The port to the API server. Its calls fail with {@code Failure}. Thread-safe. */
public interface Cluster {

  /** An event of a resource; a warning unless it is normal. */
  record Event(boolean normal, String reason, String message) {}

  /**
   * Reads the cluster, and then names each resource: once at the start, and after every change that
   * concerns it.
   *
   * @return completes if a watch ends for good
   */
  CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed);

  Optional<Autoscaler> autoscaler(Autoscaler.Name name);

  List<Node> nodes();

  /**
   * Names an HPA with the same target as a resource, unless that only observes. Else it names the
   * resource that comes before it: one that scales, and then the oldest.
   */
  Optional<String> rival(Autoscaler resource);

  /** Returns the target of a resource. One that a watch shows to be unchanged is not read again. */
  Workload workload(Autoscaler resource, Optional<Workload> known);

  /** Sets the count. Fails with a conflict if the workload has changed since it was read. */
  void scale(Workload workload, int replicas);

  /** Reads the status of a resource from the API server. */
  Json status(Autoscaler resource);

  /** Replaces the status of a resource, unless another one has taken its name. */
  void writeStatus(Autoscaler resource, Json status);

  void record(Autoscaler resource, Event event, Instant now);
}
