package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the counters of one service by their names and pods, where no workloads are known. */
public record ServiceLoads(List<FoundLoad> all) {

  /**
   * Returns the choice between a load and the others of its service. The routes of a proxy add up.
   */
  public LoadChoice around(FoundLoad load) {
    List<FoundLoad> inside = load.isCountedByProxy() ? behind(load) : List.of(load);
    List<FoundLoad> routes =
        all.stream()
            .filter(FoundLoad::isCountedByProxy)
            .filter(proxy -> proxy.equals(load) || isBefore(proxy, inside))
            .toList();
    Stream<FoundLoad> proxies =
        routes.stream()
            .filter(route -> !LoadNames.isBehindARouter(route, routes))
            .collect(
                Collectors.toMap(
                    proxy -> List.of(proxy.load().source(), proxy.matchers()),
                    proxy -> proxy,
                    FoundLoad::plus,
                    LinkedHashMap::new))
            .values()
            .stream();
    return new LoadChoice(Stream.concat(inside.stream(), proxies).toList());
  }

  /** The first test is cheap, and spares most proxies the search among all loads. */
  private boolean isBefore(FoundLoad proxy, List<FoundLoad> inside) {
    return !new ServiceLoads(inside).behind(proxy).isEmpty()
        && behind(proxy).stream().anyMatch(inside::contains);
  }

  /** Returns the counters with the longest name that fits; none if that is of several services. */
  private List<FoundLoad> behind(FoundLoad proxy) {
    return LoadNames.of(proxy).stream()
        .map(name ->
            all.stream().filter(load -> load.isCountedInside() && fits(load, proxy, name)).toList())
        .filter(found -> !found.isEmpty())
        .findFirst()
        .filter(found ->
            found.stream()
                    .map(FoundLoad::namespace)
                    .filter(namespace -> !namespace.isEmpty())
                    .distinct()
                    .count()
                <= 1)
        .orElse(List.of());
  }

  private static boolean fits(FoundLoad inside, FoundLoad proxy, String name) {
    String namespace = inside.namespace();
    if (!namespace.isEmpty()
        && !proxy.namespace().isEmpty()
        && !namespace.equals(proxy.namespace())) {
      return false;
    }
    String prefix = LoadNames.normalized(namespace) + "-";
    return isCalled(inside, name)
        || (name.startsWith(prefix) && isCalled(inside, name.substring(prefix.length())));
  }

  private static boolean isCalled(FoundLoad inside, String name) {
    return LoadNames.normalized(inside.load().name()).equals(name)
        || (!inside.pods().isEmpty()
            && Stream.of("deployment", "statefulset")
                .anyMatch(kind -> new WorkloadLoad(inside.namespace(), kind, name).owns(inside)));
  }
}
