package io.productify.optimizer.tools.deploy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.productify.optimizer.adapters.nomad.NomadPolicies;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/**
 * Adds the replicas that a rolling update takes out of a task group, because Nomad takes no
 * scale-up during it. The scaling event tells the plugin for how long to remove none. Each method
 * blocks, and fails with an {@code IllegalArgumentException} that has the remedy.
 */
record DeployRoom(NomadPolicies nomad, String namespace, String job, Clock clock) {

  /** The plugin reads this key of an event's meta data. */
  private static final String HOLD = "productify_hold_seconds";

  private static final String SERVING = "productify_serving";

  /** A scale-down of this age may be a test whose result is not known yet. */
  private static final Duration UNPROVEN = Duration.ofMinutes(10);

  private static final Duration POLL = Duration.ofSeconds(1);
  private static final Set<String> ENDED = Set.of("", "successful", "failed", "cancelled");

  /**
   * The counts of a group.
   *
   * @param serving the replicas that must serve throughout the update
   * @param takenOut those that the update stops at a time
   * @param after the count that runs now
   */
  record Room(int before, int serving, int takenOut, int after) {

    /** Returns the replicas for which the policy's maximum leaves no room. */
    int missing() {
      return Math.max(0, serving + takenOut - after);
    }
  }

  /** Returns the groups that have an enabled scaling block. */
  List<String> scaledGroups() {
    return read("")
        .path("TaskGroups")
        .valueStream()
        .filter(group -> group.at("/Scaling/Enabled").asBoolean())
        .map(group -> group.path("Name").asText())
        .toList();
  }

  /**
   * Raises the count of a group, and waits until its replicas are healthy.
   *
   * @param hold the time for which no replica is removed, and the longest wait
   */
  Room make(String group, Duration hold) {
    Instant end = clock.instant().plus(hold);
    await(end, "an earlier deployment has not ended", () -> hasEnded(read("/deployment")));
    JsonNode registered = read("");
    Room room = room(named(registered, group), read("/scale").path("TaskGroups").path(group));
    try {
      nomad.post(path("/scale"), namespace, "scale-job", order(group, room, hold));
    } catch (IllegalArgumentException e) {
      if (hasEnded(read("/deployment"))) {
        throw e;
      }
      // An order of the agent came first.
      return make(group, hold);
    }
    if (room.after != room.before) {
      long version = registered.path("Version").asLong();
      await(end, "the added replicas are not healthy", () -> isHealthyAfter(version));
    }
    return room;
  }

  private JsonNode named(JsonNode registered, String group) {
    return registered
        .path("TaskGroups")
        .valueStream()
        .filter(each -> each.path("Name").asText().equals(group))
        .findAny()
        .orElseThrow(
            () -> new IllegalArgumentException("the job %s has no group %s".formatted(job, group)));
  }

  private Room room(JsonNode group, JsonNode status) {
    int count = group.path("Count").asInt();
    int parallel = group.at("/Update/MaxParallel").asInt();
    if (parallel == 0) {
      throw new IllegalArgumentException(
          "an update stops all replicas of %s at once: set its max_parallel to at least 1"
              .formatted(group.path("Name").asText()));
    }
    int serving = count == 0 ? 0 : serving(count, status.path("Events"), clock.instant());
    // The canaries of a blue/green deployment replace all replicas before one stops.
    int takenOut = serving == 0 || group.at("/Update/Canary").asInt() >= count ? 0 : parallel;
    int max = group.at("/Scaling/Max").asInt(Integer.MAX_VALUE);
    return new Room(count, serving, takenOut, Math.max(count, Math.min(max, serving + takenOut)));
  }

  /** Returns the count before recent scale-downs, and without the room of an earlier run. */
  static int serving(int count, JsonNode newestFirst, Instant now) {
    Instant since = now.minus(UNPROVEN);
    int serving = 0;
    int level = count;
    for (JsonNode event : newestFirst) {
      boolean old = Instant.EPOCH.plusNanos(event.path("Time").asLong()).isBefore(since);
      // The room of an old run that no plan has removed is needed by now.
      if (event.path("Meta").has(SERVING) && (!old || level > count)) {
        return Math.max(serving, event.path("Meta").path(SERVING).asInt());
      }
      if (old && event.hasNonNull("Count")) {
        break;
      }
      if (event.hasNonNull("Count")) {
        serving = Math.max(serving, level);
        level = event.path("PreviousCount").asInt();
      }
    }
    return Math.max(serving, level);
  }

  private static ObjectNode order(String group, Room room, Duration hold) {
    ObjectNode order = JsonNodeFactory.instance.objectNode();
    order.putObject("Target").put("Group", group);
    order.putObject("Meta").put(HOLD, hold.toSeconds()).put(SERVING, room.serving);
    order.put(
        "Message",
        "prepare-deploy: %d replicas for %d s, because a rolling update takes out %d"
            .formatted(room.after, hold.toSeconds(), room.takenOut));
    return room.after == room.before ? order : order.put("Count", room.after);
  }

  private boolean isHealthyAfter(long version) {
    JsonNode deployment = read("/deployment");
    String status =
        Optional.of(deployment)
            .filter(newest -> newest.path("JobVersion").asLong() > version)
            .map(newest -> newest.path("Status").asText())
            .orElse("");
    if (status.equals("failed")) {
      throw failure("the added replicas have failed");
    }
    return status.equals("successful");
  }

  private static boolean hasEnded(JsonNode deployment) {
    return ENDED.contains(deployment.path("Status").asText());
  }

  private void await(Instant end, String otherwise, BooleanSupplier condition) {
    while (!condition.getAsBoolean()) {
      if (clock.instant().isAfter(end)) {
        throw failure(otherwise + " within --hold");
      }
      LockSupport.parkNanos(POLL.toNanos());
    }
  }

  private IllegalArgumentException failure(String what) {
    return new IllegalArgumentException("%s: see nomad job status %s".formatted(what, job));
  }

  private JsonNode read(String part) {
    return nomad.read(path(part), namespace, "read-job");
  }

  private String path(String part) {
    return "/v1/job/" + NomadPolicies.escaped(job) + part;
  }

  /** Tells whether Nomad has the job. */
  boolean exists() {
    return nomad.has(path(""), namespace, "read-job");
  }
}
