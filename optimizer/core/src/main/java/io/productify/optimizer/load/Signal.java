package io.productify.optimizer.load;

import java.util.Locale;

/**
 * A measurement for the reactive rules. Any of them may be missing. Only warm replicas count for
 * CPU and memory.
 */
public enum Signal {
  /** Mean over the allocations, percent of the processor allocated; may exceed 100. */
  AVERAGE_CPU,
  /** The allocation with the highest use, percent of the processor allocated; may exceed 100. */
  MAX_CPU,
  /** Allocations whose processor use was measured. */
  MEASURED,
  /** Mean over the allocations, percent of scheduling periods that were throttled. */
  THROTTLE,
  /** Mean over the allocations, percent of the memory of the node. */
  AVERAGE_NODE_MEMORY,
  /** The largest allocation, percent of the memory of its node. */
  MAX_NODE_MEMORY,
  /** Mean over the allocations, percent of the task's own memory limit. */
  AVERAGE_LIMIT_MEMORY,
  /** The fullest allocation, percent of the task's own memory limit. */
  MAX_LIMIT_MEMORY,
  /** Requests per second, of all replicas together. */
  REQUEST_RATE,
  /** Mean response time, milliseconds. */
  RESPONSE_MS,
  /** Requests that failed, per second. */
  ERROR_RATE,
  /** Open connections, of all replicas together. */
  CONNECTIONS,
  /** Allocations that failed a short while ago. */
  FAILED,
  /** Allocations that the cluster refused. */
  REJECTED,
  /**
   * Allocations that wait for a node with free capacity; those that start or fail to start do not
   * count.
   */
  QUEUED,
  /** Seconds that the oldest of them has been waiting. */
  QUEUED_SECONDS,
  /** Further replicas for which the nodes of the pool have room. */
  ROOM,
  /** Replicas that run, and are too young to give a signal. Missing if there are none. */
  WARMING_UP;

  /** Returns the name for messages. */
  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
