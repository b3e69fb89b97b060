package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Watches Services and routes, each kind once it is installed and may be read. Thread-safe. */
final class Routing {
  /** Argo Rollouts adds this to a selector, and no template has it. */
  private static final String REVISION = "rollouts-pod-template-hash";

  private final Cache<Service> services;
  private final Map<String, Cache<Route>> routes = new TreeMap<>();

  private record Service(String namespace, Links.Service link, Map<String, String> selector) {
    static Service of(Json object) {
      Map<String, String> selector = object.texts("spec/selector");
      selector.remove(REVISION);
      return new Service(
          object.text("metadata/namespace"),
          new Links.Service(
              object.text("metadata/name"),
              object.list("spec/ports").stream()
                  .flatMap(port -> Stream.of(port.text("port"), port.text("name")))
                  .filter(port -> !port.isEmpty())
                  .toList()),
          selector);
    }

    boolean selects(WatchedWorkload workload) {
      return !selector.isEmpty()
          && workload.podLabels().entrySet().containsAll(selector.entrySet());
    }
  }

  Routing(Cache.Source source) {
    services = new Cache<>(source, Service::of, Service::namespace);
    Route.KINDS.forEach((kind, path) ->
        routes.put(path, new Cache<>(source, object -> Route.of(kind, object), Route::namespace)));
  }

  /** Returns the watches, which complete when they have ended for good. */
  List<CompletionStage<Void>> start() {
    return Stream.concat(
            Stream.of(services.startOnceServed("v1/services")),
            routes.entrySet().stream().map(kind -> kind.getValue().startOnceServed(kind.getKey())))
        .toList();
  }

  /**
   * Returns the links of a workload. A route that it shares with its canary counts as its own.
   *
   * @param all the workloads of its namespace
   */
  Links of(WatchedWorkload own, Optional<WatchedWorkload> canary, List<WatchedWorkload> all) {
    List<Service> present = services.indexedBy(own.target().namespace());
    List<WatchedWorkload> others =
        all.stream()
            .filter(one ->
                one.runs()
                    && !one.target().equals(own.target())
                    && canary.filter(same -> same.target().equals(one.target())).isEmpty())
            .toList();
    List<Service> unshared =
        present.stream()
            .filter(one -> one.selects(own) || canary.filter(one::selects).isPresent())
            .filter(one -> others.stream().noneMatch(one::selects))
            .sorted(Comparator.comparing(one -> one.link.name()))
            .toList();
    Set<String> names =
        unshared.stream()
            .map(one -> one.namespace + "/" + one.link.name())
            .collect(Collectors.toSet());
    return new Links(
        unshared.stream().filter(one -> one.selects(own)).map(Service::link).toList(),
        routes.values().stream()
            .flatMap(kind -> kind.all().stream())
            .flatMap(route -> route.to(names).stream())
            .sorted(Comparator.comparing(Links.Route::name))
            .toList(),
        present.stream()
            .anyMatch(one ->
                one.link.name().equals(own.target().name())
                    && !one.selects(own)
                    && others.stream().anyMatch(one::selects)));
  }
}
