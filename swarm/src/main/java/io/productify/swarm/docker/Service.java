package io.productify.swarm.docker;

import io.productify.client.Json;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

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
  private static final Set<String> NO_PLUGIN =
      Set.of("Volume/", "Volume/local", "Log/", "Log/none");
  private static final Set<String> NO_DATA = Set.of("tmpfs", "npipe", "image");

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

  /** Returns the reservation, else the limit; 0 without both. */
  public double reservedCpus() {
    return (reservation().nanoCpus() > 0 ? reservation() : limit()).nanoCpus() / 1e9;
  }

  public List<Constraint> constraints() {
    return spec.list("TaskTemplate/Placement/Constraints").stream()
        .map(text -> Constraint.parse(text.text()))
        .toList();
  }

  /** Tells whether a node has the platform and the plugins that a replica needs. */
  boolean runsOn(Node node) {
    List<Json> platforms = spec.list("TaskTemplate/Placement/Platforms");
    boolean listsLogDrivers = node.plugins().stream().anyMatch(name -> name.startsWith("Log/"));
    return (platforms.isEmpty() || platforms.stream().anyMatch(platform -> matches(platform, node)))
        && Stream.concat(
                mounts()
                    .map(mount ->
                        Node.plugin("Volume", mount.text("VolumeOptions/DriverConfig/Name"))),
                Stream.of(Node.plugin("Log", spec.text("TaskTemplate/LogDriver/Name")))
                    .filter(driver -> listsLogDrivers))
            .allMatch(plugin -> NO_PLUGIN.contains(plugin) || node.plugins().contains(plugin));
  }

  private static boolean matches(Json platform, Node node) {
    String architecture = architecture(platform.text("Architecture"));
    String system = platform.text("OS");
    return (system.isEmpty() || system.equals(node.facts().get("node.platform.os")))
        && (architecture.isEmpty()
            || architecture.equals(
                architecture(node.facts().getOrDefault("node.platform.arch", ""))));
  }

  /** Images have Go's name of an architecture, and nodes that of the kernel. */
  private static String architecture(String name) {
    return name.replace("x86_64", "amd64").replace("aarch64", "arm64");
  }

  private Stream<Json> mounts() {
    return spec.list("TaskTemplate/ContainerSpec/Mounts").stream();
  }

  /** Returns the path of a volume or a bind mount to which a replica can write. */
  public Optional<String> writableMount() {
    return mounts()
        .filter(mount -> !mount.is("ReadOnly") && !NO_DATA.contains(mount.text("Type")))
        .map(mount -> mount.text("Target"))
        .findFirst();
  }

  /** Tells whether Swarm replaces a task that has stopped. */
  public boolean restarts() {
    return !spec.text("TaskTemplate/RestartPolicy/Condition").equals("none");
  }

  public boolean hasPlacementPreference() {
    return !spec.list("TaskTemplate/Placement/Preferences").isEmpty();
  }

  public Service withLabel(String name, String value) {
    return new Service(
        id, version, spec.with("Labels/" + name, value), previous, updateState, updatedAt);
  }

  /** Returns the service without some labels. */
  public Service withoutLabels(Collection<String> names) {
    Map<String, String> labels = spec.texts("Labels");
    labels.keySet().removeAll(names);
    return new Service(id, version, spec.with("Labels", labels), previous, updateState, updatedAt);
  }

  /** Returns the most replicas on one node. A fixed port on the host allows one. */
  long mostPerNode() {
    boolean fixedPort =
        spec.list("EndpointSpec/Ports").stream()
            .anyMatch(port ->
                port.text("PublishMode").equals("host") && port.number("PublishedPort") > 0);
    long most = fixedPort ? 1 : spec.number("TaskTemplate/Placement/MaxReplicas");
    return most > 0 ? most : Resources.UNLIMITED;
  }
}
