package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Reads and scales anything that has the subresource {@code scale}. Thread-safe. */
final class Workloads {

  private static final int PAGE = 100;

  private final Api api;
  private final Function<Target, Optional<String>> watchedVersion;

  /** The plural of each kind that can be scaled, by API version and kind. */
  private final Map<String, String> plurals = new ConcurrentHashMap<>();

  Workloads(Api api, Function<Target, Optional<String>> watchedVersion) {
    this.api = api;
    this.watchedVersion = watchedVersion;
  }

  Workload read(Autoscaler resource, Optional<Workload> known) {
    return known
        .filter(last -> last.running() == last.replicas())
        .filter(last -> watchedVersion.apply(resource.target()).equals(Optional.of(last.version())))
        .orElseGet(() -> read(resource));
  }

  /** The object is read before its scale, so that its version is not newer than the count. */
  private Workload read(Autoscaler resource) {
    Target target = resource.target();
    String apiVersion = resource.spec().text("scaleTargetRef/apiVersion");
    String root = (target.group().isEmpty() ? "/api/" : "/apis/") + apiVersion;
    String path =
        "%s/namespaces/%s/%s/%s"
            .formatted(
                root, target.namespace(), plural(root, target.kind()), Api.encoded(target.name()));
    Json object = api.get(path);
    Json scale = api.get(path + "/scale");
    return Workload.of(
        path, object, (int) scale.number("spec/replicas"), pods(target, object, scale));
  }

  private String plural(String root, String kind) {
    String known = plurals.get(root + "/" + kind);
    if (known != null) {
      return known;
    }
    List<Json> resources = api.get(root).list("resources");
    List<String> names = resources.stream().map(one -> one.text("name")).toList();
    String plural =
        resources.stream()
            .filter(one -> one.text("kind").equals(kind) && one.is("namespaced"))
            .map(one -> one.text("name"))
            .filter(name -> names.contains(name + "/scale"))
            .findFirst()
            .orElseThrow(
                () ->
                    new ApiFailure(
                        404,
                        "%s has no kind %s that is namespaced and can be scaled"
                            .formatted(root, kind)));
    plurals.put(root + "/" + kind, plural);
    return plural;
  }

  /** Lists pods only for what the status of the workload does not say. */
  private Workload.Pods pods(Target target, Json object, Json scale) {
    String selector = scale.text("status/selector");
    boolean counted = target.group().equals("apps") || object.has("status/readyReplicas");
    long ready = counted ? object.number("status/readyReplicas") : scale.number("status/replicas");
    if (selector.isEmpty() || (counted && ready >= scale.number("spec/replicas"))) {
      return new Workload.Pods((int) ready, Optional.empty());
    }
    String query =
        "/api/v1/namespaces/%s/pods?limit=%d&labelSelector=%s%s&continue="
            .formatted(
                target.namespace(),
                PAGE,
                Api.encoded(selector),
                counted ? "&fieldSelector=spec.nodeName%3D" : "");
    Workload.Pods listed = list(query);
    return counted ? new Workload.Pods((int) ready, listed.unschedulable()) : listed;
  }

  private Workload.Pods list(String query) {
    int ready = 0;
    Optional<String> unschedulable = Optional.empty();
    String next = "";
    do {
      Json page = api.get(query + Api.encoded(next));
      for (Json pod : page.list("items")) {
        for (Json condition :
            pod.has("metadata/deletionTimestamp")
                ? List.<Json>of()
                : pod.list("status/conditions")) {
          if (condition.text("type").equals("Ready") && condition.text("status").equals("True")) {
            ready++;
          } else if (condition.text("reason").equals("Unschedulable")) {
            unschedulable = Optional.of(condition.text("message"));
          }
        }
      }
      next = page.text("metadata/continue");
    } while (!next.isEmpty());
    return new Workload.Pods(ready, unschedulable);
  }

  void scale(Workload workload, int replicas) {
    api.patch(
        workload.path() + "/scale",
        Json.of(
            Map.of(
                "metadata", Map.of("resourceVersion", workload.version()),
                "spec", Map.of("replicas", replicas))));
  }
}
