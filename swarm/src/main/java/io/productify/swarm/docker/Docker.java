package io.productify.swarm.docker;

import io.productify.client.Failure;
import io.productify.client.Json;
import java.util.List;

/**
 * Port: a manager of the swarm. A call fails with {@link DockerFailure} if another try may succeed,
 * and else with {@link Failure}. Thread-safe.
 */
public interface Docker {

  /**
   * Reads services, tasks and nodes. The nodes come last, so that the note of a drain is never
   * older than its counts.
   */
  Cluster cluster();

  List<Node> nodes();

  /** Sets the count and nothing else. Fails if the service has changed since it was read. */
  void scale(Service service, int replicas);

  /** Replaces the specification of a node. Fails if the node has changed since it was read. */
  void update(Node node, Json spec);

  /** Removes a node. Docker refuses this unless the node is down. */
  void remove(Node node);
}
