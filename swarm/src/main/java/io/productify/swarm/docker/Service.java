package io.productify.swarm.docker;

import io.productify.swarm.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A service as it was read.
 *
 * @param version changes with every update
 * @param spec the whole specification
 * @param previous the specification before the last update; missing if there was none
 * @param updateState state of the last rolling update; empty if there was none since the last
 *     change
 */
public record Service(
    String id, long version, Json spec, Json previous, String updateState, Instant updatedAt) {

  private static final String REPLICAS = "Mode/Replicated/Replicas";
  private static final String TEMPLATE = "TaskTemplate";

  /** Swarm marks an update only when it begins with it, which is within this time. */
  private static final Duration UNMARKED = Duration.ofSeconds(5);

  public static Service of(Json json) {
    return new Service(
        json.text("ID"),
        json.number("Version/Index"),
        json.at("Spec"),
        json.at("PreviousSpec"),
        json.text("UpdateStatus/State"),
        Instant.parse(json.text("UpdatedAt")));
  }

  public String name() {
    return spec.text("Name");
  }

  /** Tells whether it has a count; global services and jobs have none. */
  public boolean isReplicated() {
    return spec.has("Mode/Replicated");
  }

  /** Returns the wanted count. */
  public int replicas() {
    return (int) spec.number(REPLICAS);
  }

  public Service withReplicas(int replicas) {
    return new Service(
        id, version, spec.with(REPLICAS, replicas), previous, updateState, updatedAt);
  }

  /** Returns the service before its last update; itself if there was none. */
  public Service before() {
    return previous.has("Name")
        ? new Service(id, version, previous, previous, "", updatedAt)
        : this;
  }

  /**
   * Returns the state of an unfinished update. A scale would push it on, and use up its rollback.
   */
  public Optional<String> rollout(Instant now) {
    if (updateState.isEmpty()) {
      boolean changed = !before().spec.at(TEMPLATE).equals(spec.at(TEMPLATE));
      return changed && now.isBefore(updatedAt.plus(UNMARKED))
          ? Optional.of("updating")
          : Optional.empty();
    }
    return updateState.endsWith("completed") ? Optional.empty() : Optional.of(updateState);
  }

  public Resources limit() {
    return Resources.of(spec.at("TaskTemplate/Resources/Limits"));
  }

  public Resources reservation() {
    return Resources.of(spec.at("TaskTemplate/Resources/Reservations"));
  }

  /** Returns the CPUs that count as 100 %: the limit, else the reservation, else one. */
  public double cpus() {
    long nanos = limit().nanoCpus() > 0 ? limit().nanoCpus() : reservation().nanoCpus();
    return nanos > 0 ? nanos / 1e9 : 1;
  }

  public List<Constraint> constraints() {
    return spec.list("TaskTemplate/Placement/Constraints").stream()
        .map(text -> Constraint.parse(text.text()))
        .toList();
  }

  /** Returns the most replicas on one node. A fixed port on the host allows one. */
  long mostPerNode() {
    boolean fixedPort =
        spec.list("EndpointSpec/Ports").stream()
            .anyMatch(
                port ->
                    port.text("PublishMode").equals("host") && port.number("PublishedPort") > 0);
    long most = fixedPort ? 1 : spec.number("TaskTemplate/Placement/MaxReplicas");
    return most > 0 ? most : Resources.UNLIMITED;
  }
}
