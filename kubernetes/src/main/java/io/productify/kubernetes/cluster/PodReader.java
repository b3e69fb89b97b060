package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads the pods of a workload. They are not watched, and are listed only for what the status of
 * the workload does not say.
 *
 * @param scale the subresource of the workload
 */
record PodReader(Api api, Autoscaler resource, Json workload, Json scale) {

  /** A page of pods for each thread must fit into the heap. */
  private static final int PAGE = 50;

  Workload.Pods read(Optional<Workload> known) {
    long ready = ready();
    boolean complete =
        ready >= Math.max(scale.number("spec/replicas"), scale.number("status/replicas"));
    return new Workload.Pods(
        (int) ready,
        complete ? Optional.empty() : obstacle(ready, known),
        resource.followsNodes() ? tolerations() : Optional.empty());
  }

  private long ready() {
    if (resource.target().group().equals("apps") || workload.has("status/readyReplicas")) {
      return workload.number("status/readyReplicas");
    }
    return scale.text("status/selector").isEmpty()
        ? scale.number("status/replicas")
        : pods(PAGE)
            .flatMap(pod -> pod.list("status/conditions").stream())
            .filter(one -> one.text("type").equals("Ready") && one.text("status").equals("True"))
            .count();
  }

  /**
   * Each pod that starts changes the workload, so all are listed only when that has come to rest.
   */
  private Optional<Obstacle> obstacle(long ready, Optional<Workload> known) {
    Optional<Obstacle> reported = Obstacle.ofFailedCreate(workload.list("status/conditions"));
    if (known
        .filter(last -> !last.version().equals(workload.text("metadata/resourceVersion")))
        .isPresent()) {
      return reported.or(() -> known.flatMap(last -> last.pods().obstacle()));
    }
    return reported.or(() ->
        ready < scale.number("status/replicas")
            ? pods(PAGE).flatMap(pod -> Obstacle.ofPod(pod).stream()).findFirst()
            : Obstacle.ofFailedCreate(events()));
  }

  /** A StatefulSet has no condition for a pod that it cannot create. */
  private List<Json> events() {
    String own = "reason=FailedCreate,involvedObject.uid=" + workload.text("metadata/uid");
    try {
      return api.get(inNamespace("events?fieldSelector=" + Api.encoded(own))).list("items");
    } catch (ApiFailure e) {
      // An older role may not list events, and no count depends on them.
      return List.of();
    }
  }

  /** An admission controller may give a pod more than its template has, such as for GPUs. */
  private Optional<List<Json>> tolerations() {
    List<Json> pods =
        Stream.concat(Stream.of(workload.at("spec/template")), pods(1).findFirst().stream())
            .filter(pod -> !pod.list("spec/containers").isEmpty())
            .toList();
    return Optional.of(pods)
        .filter(any -> !pods.isEmpty())
        .map(all -> all.stream().flatMap(pod -> pod.list("spec/tolerations").stream()).toList());
  }

  /** Returns the pods that have not ended. A page is read when it is needed. */
  private Stream<Json> pods(int pageSize) {
    String selector = scale.text("status/selector");
    if (selector.isEmpty()) {
      return Stream.empty();
    }
    String query =
        inNamespace("pods?limit=%d&labelSelector=%s".formatted(pageSize, Api.encoded(selector)));
    return api.list(query)
        .filter(pod ->
            !pod.has("metadata/deletionTimestamp") && !pod.text("status/phase").equals("Failed"));
  }

  private String inNamespace(String path) {
    return "/api/v1/namespaces/" + resource.target().namespace() + "/" + path;
  }
}
