package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * Chooses the loads of labelled workloads again and again. It caches whose proxy was bypassed, so
 * that a nightly job does not change a load twice a day. Thread-safe.
 */
public final class WorkloadLoads {

  /** This also spans the pause of a weekly job. */
  private static final Duration REMEMBERED = Duration.ofDays(8);

  private final Map<WorkloadLoad, Instant> bypassedAt = new ConcurrentHashMap<>();

  /**
   * The load to plan by, and why.
   *
   * @param load empty if no load of requests belongs to the workload
   */
  public record Choice(Optional<FoundLoad> load, String reason) {}

  /**
   * Chooses a load. The name of the workload leads to a proxy only if its links lead to none.
   *
   * @param chosen the load so far, as a policy names it; else empty
   */
  public Choice choose(
      WorkloadLoad workload, Links links, List<FoundLoad> loads, String chosen, Instant now) {
    Optional<LinkedLoad> linked =
        LinkedLoad.among(loads, new ProxyNames(workload.namespace(), links), chosen);
    boolean byName = linked.isEmpty() && !links.elsewhere();
    List<FoundLoad> own =
        Stream.concat(
                linked.map(LinkedLoad::load).stream(),
                loads.stream()
                    .filter(workload::owns)
                    .filter(load -> byName || !isOfAnIngress(load)))
            .toList();
    LoadChoice choice = new LoadChoice(own);
    bypassedAt.values().removeIf(time -> time.plus(REMEMBERED).isBefore(now));
    choice.proxy().filter(choice::isBypassed).ifPresent(any -> bypassedAt.put(workload, now));
    Optional<FoundLoad> best =
        own.stream()
            .filter(load -> load.isCountedInside() && load.load().text().equals(chosen))
            .findFirst()
            .filter(any -> bypassedAt.containsKey(workload))
            .filter(any -> own.stream().noneMatch(FoundLoad::isOfAModel))
            .or(() -> WorkloadLoad.among(own, chosen));
    return new Choice(
        best,
        best.map(load -> reason(load, linked, choice))
            .orElseGet(() -> withoutRequests(own, links)));
  }

  private static boolean isOfAnIngress(FoundLoad load) {
    return load.isCountedByProxy() && !load.load().isOfAMesh() && load.pods().isEmpty();
  }

  private static String reason(FoundLoad load, Optional<LinkedLoad> linked, LoadChoice choice) {
    if (load.isOfAModel()) {
      return "its pods serve this model, and only they see a late first token";
    }
    if (isOfAnIngress(load)) {
      return linked
          .map(link ->
              "a proxy counts it for %s, by which requests reach these pods"
                  .formatted(link.objects()))
          .orElse("a proxy counts it under the workload's name");
    }
    return load.load().isOfAMesh()
        ? "the mesh counts it for this workload"
        : "its pods count it, and "
            + choice
                .proxy()
                .map(proxy -> proxy.load().text() + " has not had all of their requests")
                .orElse("no proxy's counter was found");
  }

  private static String withoutRequests(List<FoundLoad> own, Links links) {
    if (!own.isEmpty()) {
      return own.get(0).load().text() + " has no more requests than health checks would make";
    }
    return "its pods count no requests, and "
        + links.routes().stream()
            .findFirst()
            .map(route ->
                "Prometheus has no counter for %s %s: let it scrape that proxy"
                    .formatted(route.kind(), route.name()))
            .orElse("no route is known that leads only to them");
  }
}
