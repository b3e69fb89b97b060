package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The requests that one proxy sends to a workload, by the cluster's own links.
 *
 * @param objects the Services or routes that they are counted for
 */
record LinkedLoad(FoundLoad load, String objects) {
  /** The resource's schema takes no longer name. */
  private static final int LONGEST_NAME = 512;

  /**
   * Returns the sum that has the most requests; empty if no proxy has one.
   *
   * @param chosen the load so far, which stays while it has most of them, since another name begins
   *     the learning anew
   */
  static Optional<LinkedLoad> among(List<FoundLoad> loads, ProxyNames proxies, String chosen) {
    List<ProxyNames.Name> names = proxies.all();
    List<FoundLoad> near =
        loads.stream()
            .filter(load ->
                load.isCountedByProxy()
                    && (load.namespace().isEmpty() || load.namespace().equals(proxies.namespace())))
            .sorted(Comparator.comparing(load -> load.load().name()))
            .toList();
    List<LinkedLoad> sums =
        Arrays.stream(ProxyNames.Counter.values())
            .flatMap(counter ->
                sum(near, names.stream().filter(name -> name.counter() == counter).toList())
                    .stream())
            .filter(sum -> sum.load.load().text().length() <= LONGEST_NAME)
            .toList();
    double most = sums.stream().mapToDouble(LinkedLoad::rate).max().orElse(0);
    return earlier(near, names, chosen)
        .filter(kept -> LoadChoice.BYPASSED * kept.rate() >= most)
        .or(() -> sums.stream().filter(sum -> LoadChoice.SAME * sum.rate() >= most).findFirst());
  }

  /** An idle route may have no series, so the chosen load only needs links for all of its names. */
  private static Optional<LinkedLoad> earlier(
      List<FoundLoad> loads, List<ProxyNames.Name> names, String chosen) {
    int begin = chosen.indexOf(':') + 1;
    List<String> parts =
        Stream.of(chosen.substring(begin).split(",", -1))
            .map(name -> chosen.substring(0, begin) + name)
            .toList();
    return sum(loads.stream().filter(load -> parts.contains(load.load().text())).toList(), names)
        .filter(any ->
            parts.stream()
                .allMatch(part -> names.stream().anyMatch(name -> name.load().test(part))))
        .map(sum -> new LinkedLoad(sum.load.named(chosen.substring(begin)), sum.objects));
  }

  private static Optional<LinkedLoad> sum(List<FoundLoad> loads, List<ProxyNames.Name> names) {
    BiPredicate<ProxyNames.Name, FoundLoad> fits =
        (name, load) -> name.load().test(load.load().text());
    List<FoundLoad> parts =
        loads.stream()
            .filter(load -> names.stream().anyMatch(name -> fits.test(name, load)))
            .toList();
    String objects =
        names.stream()
            .filter(name -> parts.stream().anyMatch(load -> fits.test(name, load)))
            .map(ProxyNames.Name::object)
            .distinct()
            .collect(Collectors.joining(" and "));
    return parts.stream().reduce(FoundLoad::plus).map(all -> new LinkedLoad(all, objects));
  }

  private double rate() {
    return LoadChoice.rate(load);
  }
}
