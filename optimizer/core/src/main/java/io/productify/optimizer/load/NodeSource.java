package io.productify.optimizer.load;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Port: lists the nodes of the cluster. */
public interface NodeSource {

  /**
   * Returns the nodes, without blocking the caller.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} if they cannot be read.
   */
  CompletionStage<List<ClusterNode>> nodes(Instant now);

  /**
   * A node of the cluster.
   *
   * @param name its name
   * @param schedulable whether it is ready, and eligible for new work
   * @param place its class, pool and datacenter; unknown ones are empty
   * @param meta its meta data; empty if it was not read
   */
  public record ClusterNode(
      String name, boolean schedulable, Place place, Optional<Map<String, String>> meta) {

    /**
     * The class, pool and datacenter of a node.
     *
     * @param nodeClass class
     * @param nodePool pool
     * @param datacenter datacenter
     */
    public record Place(String nodeClass, String nodePool, String datacenter) {}

    public ClusterNode {
      meta = meta.map(Map::copyOf);
    }
  }
}
