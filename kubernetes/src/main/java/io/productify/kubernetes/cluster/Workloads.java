package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Reads and scales anything that has the subresource {@code scale}. Thread-safe. */
final class Workloads {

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
        .filter(last -> last.running() == last.replicas() && !last.rollingOut())
        .filter(last -> watchedVersion.apply(resource.target()).equals(Optional.of(last.version())))
        .orElseGet(() -> fetch(resource, known));
  }

  /** The object is read before its scale, so that its version is not newer than the count. */
  private Workload fetch(Autoscaler resource, Optional<Workload> known) {
    Target target = resource.target();
    String apiVersion = resource.spec().text("scaleTargetRef/apiVersion");
    String root = (target.group().isEmpty() ? "/api/" : "/apis/") + apiVersion;
    String path =
        "%s/namespaces/%s/%s/%s"
            .formatted(
                root, target.namespace(), plural(root, target.kind()), Api.encoded(target.name()));
    Json object = withItsTemplate(api.get(path));
    Json scale = api.get(path + "/scale");
    return Workload.of(
        path,
        object,
        (int) scale.number("spec/replicas"),
        new PodReader(api, resource, object, scale).read(known));
  }

  /** An Argo Rollout may take it from a Deployment. */
  private Json withItsTemplate(Json object) {
    if (!object.text("spec/workloadRef/kind").equals("Deployment")) {
      return object;
    }
    Reference source =
        new Reference(
            "apps/v1",
            "Deployment",
            object.text("metadata/namespace"),
            object.text("spec/workloadRef/name"),
            "");
    return object.with("spec/template", api.get(source.path()).at("spec/template").tree());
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
            .orElseThrow(() ->
                new ApiFailure(
                    404,
                    "%s has no kind %s that is namespaced and can be scaled"
                        .formatted(root, kind)));
    plurals.put(root + "/" + kind, plural);
    return plural;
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
