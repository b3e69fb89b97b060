package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.load.BoundedMap;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** The last reading of each load, with its expiry. Bounded and thread-safe. */
public final class Findings<K, V> {

  private record Finding<V>(V value, Expiry expiry) {}

  private final Map<K, Finding<V>> findings;

  public Findings(int capacity) {
    this.findings = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(capacity));
  }

  public void put(K key, V value, Expiry expiry) {
    findings.put(key, new Finding<>(value, expiry));
  }

  /** Returns the last finding, also if it has expired. */
  public Optional<V> last(K key) {
    return Optional.ofNullable(findings.get(key)).map(Finding::value);
  }

  Optional<Expiry> expiry(K key) {
    return Optional.ofNullable(findings.get(key)).map(Finding::expiry);
  }

  /** Tells whether a finding is missing or has expired. */
  public boolean isDue(K key, Instant now) {
    return expiry(key).stream().allMatch(known -> known.isPast(now));
  }

  /** Returns the members of a batch that are worth reading again; none unless one is due. */
  <M> List<M> toRefresh(List<M> batch, Function<M, K> key, Instant now) {
    return batch.stream().noneMatch(member -> isDue(key.apply(member), now))
        ? List.of()
        : batch.stream()
            .filter(
                member -> expiry(key.apply(member)).stream().allMatch(known -> known.isNear(now)))
            .toList();
  }

  void change(K key, UnaryOperator<V> value) {
    findings.computeIfPresent(key, (_, old) -> new Finding<>(value.apply(old.value), old.expiry));
  }

  void expire(K key, UnaryOperator<Expiry> when) {
    findings.computeIfPresent(key, (_, old) -> new Finding<>(old.value, when.apply(old.expiry)));
  }
}
