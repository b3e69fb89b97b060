package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * An Ingress, a route of the Gateway API, or an IngressRoute of Traefik.
 *
 * @param rules the backends of each, as {@code NAMESPACE/SERVICE}
 */
record Route(String kind, String namespace, String name, List<Set<String>> rules) {
  /** The path of each kind. */
  static final Map<String, String> KINDS =
      Map.of(
          "Ingress", "networking.k8s.io/v1/ingresses",
          "HTTPRoute", "gateway.networking.k8s.io/v1/httproutes",
          "GRPCRoute", "gateway.networking.k8s.io/v1/grpcroutes",
          "IngressRoute", "traefik.io/v1alpha1/ingressroutes");

  static Route of(String kind, Json object) {
    String namespace = object.text("metadata/namespace");
    Stream<List<Json>> backends =
        switch (kind) {
          case "Ingress" ->
              Stream.concat(
                      object.list("spec/rules").stream()
                          .flatMap(rule -> rule.list("http/paths").stream())
                          .map(path -> path.at("backend/service")),
                      Stream.of(object.at("spec/defaultBackend/service")))
                  .filter(one -> one.has("name"))
                  .map(List::of);
          case "IngressRoute" ->
              object.list("spec/routes").stream().map(rule -> rule.list("services"));
          default -> object.list("spec/rules").stream().map(rule -> rule.list("backendRefs"));
        };
    return new Route(
        kind,
        namespace,
        object.text("metadata/name"),
        backends
            .map(rule ->
                rule.stream()
                    .filter(one -> one.decimal("weight").orElse(1) > 0)
                    .map(one -> service(one, namespace))
                    .collect(Collectors.toUnmodifiableSet()))
            .toList());
  }

  /** A backend of another kind has the name of no Service. */
  private static String service(Json backend, String namespace) {
    return backend.text("kind").matches("Service|")
        ? (backend.has("namespace") ? backend.text("namespace") : namespace)
            + "/"
            + backend.text("name")
        : "";
  }

  /** Returns its rules that lead only to some Services; empty if there is none. */
  Optional<Links.Route> to(Set<String> services) {
    List<Integer> own =
        IntStream.range(0, rules.size())
            .filter(i -> !rules.get(i).isEmpty() && services.containsAll(rules.get(i)))
            .boxed()
            .toList();
    return own.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new Links.Route(
                kind, namespace, name, own, rules.stream().allMatch(services::containsAll)));
  }
}
