package io.productify.optimizer.load.fleet;

import io.productify.optimizer.load.source.FoundLoad;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Chooses the loads of labelled workloads again and again. It caches whose proxy was bypassed, so
 * that a nightly job does not change a load twice a day. Thread-safe.
 */
public final class WorkloadLoads {

  /** This also spans the pause of a weekly job. */
  private static final Duration REMEMBERED = Duration.ofDays(8);

  private final Map<WorkloadLoad, Instant> bypassedAt = new ConcurrentHashMap<>();

  /**
   * Returns the load to plan by; empty if none belongs to the workload.
   *
   * @param chosen the load so far, as a policy names it; else empty
   */
  public Optional<FoundLoad> choose(
      WorkloadLoad workload, List<FoundLoad> loads, String chosen, Instant now) {
    List<FoundLoad> own = loads.stream().filter(workload::owns).toList();
    LoadChoice choice = new LoadChoice(own);
    bypassedAt.values().removeIf(time -> time.plus(REMEMBERED).isBefore(now));
    choice.proxy().filter(choice::isBypassed).ifPresent(any -> bypassedAt.put(workload, now));
    return own.stream()
        .filter(load -> load.isCountedInside() && load.load().text().equals(chosen))
        .findFirst()
        .filter(any -> bypassedAt.containsKey(workload))
        .or(() -> workload.among(own, chosen));
  }
}
