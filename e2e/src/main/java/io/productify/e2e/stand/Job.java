package io.productify.e2e.stand;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A job that Nomad runs, as Nomad's API shows it. */
public record Job(NomadAgent nomad, JobFile file) {

  /** A change of the count that Nomad accepted. */
  public record Order(Instant time, int from, int to, String reason) {}

  /**
   * The life of a replica, with its warm-up and its shutdown delay.
   *
   * @param end {@link Instant#MAX} while it runs
   */
  public record Life(Instant start, Instant end) {

    /** Returns the seconds that it ran between two times. */
    public double secondsBetween(Instant from, Instant to) {
      Duration shared =
          Duration.between(start.isAfter(from) ? start : from, end.isBefore(to) ? end : to);
      return Math.max(0, shared.toMillis() / 1000.0);
    }
  }

  /** Returns the count that is ordered. */
  public int count() {
    return group().path("Desired").asInt();
  }

  public int running() {
    return group().path("Running").asInt();
  }

  /** Returns whether a deployment is active, during which Nomad refuses every order. */
  public boolean isDeploying() {
    return !get("deployment").path("Status").asText().equals("successful");
  }

  /** Returns its newest deployment. */
  public JsonNode deployment() {
    return get("deployment");
  }

  /** Returns the node of each replica that runs. */
  public List<String> nodes() {
    return get("allocations")
        .valueStream()
        .filter(allocation -> allocation.path("ClientStatus").asText().equals("running"))
        .map(allocation -> allocation.path("NodeName").asText())
        .toList();
  }

  /** Ends the active deployment at once, by declaring its replicas healthy. */
  public void endDeployment() {
    String deployment = get("deployment").path("ID").asText();
    ObjectNode body = JsonNodeFactory.instance.objectNode().put("DeploymentID", deployment);
    ArrayNode healthy = body.putArray("HealthyAllocationIDs");
    get("allocations").forEach(allocation -> healthy.add(allocation.path("ID")));
    nomad.post("/v1/deployment/allocation-health/" + deployment, body);
  }

  /** Returns the orders that Nomad keeps, the last 20, oldest first. */
  public List<Order> orders() {
    List<Order> orders = new ArrayList<>();
    for (JsonNode event : group().path("Events")) {
      if (event.hasNonNull("Count")) {
        orders.add(
            new Order(
                Instant.EPOCH.plusNanos(event.path("Time").asLong()),
                event.path("PreviousCount").asInt(),
                event.path("Count").asInt(),
                event.path("Message").asText()));
      }
    }
    orders.sort(Comparator.comparing(Order::time));
    return orders;
  }

  /** Returns the lives of all replicas that have started. */
  public List<Life> lives() {
    List<Life> lives = new ArrayList<>();
    for (JsonNode allocation : get("allocations")) {
      JsonNode task = allocation.path("TaskStates").path("server");
      Instant start = time(task.path("StartedAt"));
      if (start.isBefore(Instant.MAX)) {
        lives.add(new Life(start, time(task.path("FinishedAt"))));
      }
    }
    return lives;
  }

  /** Nomad writes a time that has not come as null, or as one of the year 1. */
  private static Instant time(JsonNode text) {
    Instant time = text.isTextual() ? Instant.parse(text.asText()) : Instant.MIN;
    return time.isAfter(Instant.EPOCH) ? time : Instant.MAX;
  }

  private JsonNode group() {
    return get("scale").path("TaskGroups").path("web");
  }

  private JsonNode get(String what) {
    return nomad.get("/v1/job/%s/%s?namespace=%s".formatted(file.name(), what, file.namespace()));
  }
}
