package io.productify.swarm.docker;

import io.productify.client.Json;
import java.time.Instant;
import java.util.List;

/**
 * One replica, or what is left of one.
 *
 * @param slot the number of the replica, which the task that replaces it has too
 * @param nodeId empty until it has a node
 * @param wanted whether Swarm wants it to run
 * @param error why it waits or has failed; may be empty
 * @param since when it reached its state
 */
public record Task(
    String id,
    String serviceId,
    long slot,
    String nodeId,
    boolean wanted,
    String state,
    String error,
    Instant since,
    Resources reservation) {

  /** The reasons of a waiting task that another machine can remove. */
  private static final List<String> LACK_OF_ROOM =
      List.of(
          "insufficient resources",
          "max replicas per node",
          "host-mode port already in use",
          "not available for new tasks",
          "scheduling constraints not satisfied");

  public static Task of(Json json) {
    String desired = json.text("DesiredState");
    boolean runningJob = desired.equals("complete") && json.text("Status/State").equals("running");
    return new Task(
        json.text("ID"),
        json.text("ServiceID"),
        json.number("Slot"),
        json.text("NodeID"),
        desired.equals("running") || desired.equals("ready") || runningJob,
        json.text("Status/State"),
        json.text("Status/Err"),
        Instant.parse(json.text("Status/Timestamp")),
        Resources.of(json.at("Spec/Resources/Reservations")));
  }

  /** Tells whether it runs and is not being removed. */
  public boolean serves() {
    return wanted && state.equals("running");
  }

  /** Tells whether no node can take it. */
  public boolean waits() {
    return wanted && state.equals("pending") && !error.isEmpty();
  }

  public boolean failed() {
    return state.equals("failed") || state.equals("rejected");
  }

  /** Swarm joins the reasons of all nodes, so one odd node may add any other. */
  boolean lacksRoom() {
    return waits() && LACK_OF_ROOM.stream().anyMatch(error::contains);
  }

  /** Returns the task on a node, as if it had reserved at least some memory. */
  public Task placed(String node, long memoryBytes) {
    Resources size =
        new Resources(reservation.nanoCpus(), Math.max(reservation.memoryBytes(), memoryBytes));
    return new Task(id, serviceId, slot, node, wanted, state, error, since, size);
  }
}
