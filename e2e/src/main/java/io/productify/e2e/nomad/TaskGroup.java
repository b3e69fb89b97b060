package io.productify.e2e.nomad;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.control.Limits;
import java.util.ArrayDeque;
import java.util.Deque;

/** The desired count, the running count and the scaling events of a task group. */
final class TaskGroup {
  /** The number of scaling events that Nomad keeps for a group. */
  private static final int EVENTS_KEPT = 20;

  private final Limits limits;
  private final Deque<ObjectNode> events = new ArrayDeque<>();
  private long desired;
  private long running;

  TaskGroup(Limits limits, long count) {
    this.limits = limits;
    this.desired = count;
    this.running = count;
  }

  Limits limits() {
    return limits;
  }

  long desired() {
    return desired;
  }

  long running() {
    return running;
  }

  void want(long count) {
    desired = count;
  }

  void run(long count) {
    running = count;
  }

  /** Newest first, as Nomad lists them. */
  void record(ObjectNode event) {
    events.addFirst(event);
    if (events.size() > EVENTS_KEPT) {
      events.removeLast();
    }
  }

  ObjectNode status() {
    ObjectNode status = JsonNodeFactory.instance.objectNode();
    status.put("Desired", desired).put("Placed", running).put("Running", running);
    status.put("Healthy", running).put("Unhealthy", 0);
    status.putArray("Events").addAll(events);
    return status;
  }
}
