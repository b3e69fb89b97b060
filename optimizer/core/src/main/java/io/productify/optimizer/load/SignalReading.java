package io.productify.optimizer.load;

import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The signals of one evaluation, each with the time of its measurement.
 *
 * @param newest the newest sample of each signal that was read
 * @param partial signals that Prometheus answered only in part, so that the true value may be
 *     higher
 */
public record SignalReading(Map<Signal, Sample> newest, Set<Signal> partial) {

  /** No signal was read. */
  public static final SignalReading NONE = new SignalReading(Map.of());

  /** A reading without partial answers. */
  public SignalReading(Map<Signal, Sample> newest) {
    this(newest, Set.of());
  }

  /**
   * A measured value.
   *
   * @param value finite, at least 0
   * @param epochSecond when it was measured
   */
  public record Sample(double value, long epochSecond) {}

  public SignalReading {
    newest = Map.copyOf(newest);
    partial = Set.copyOf(partial);
  }

  /**
   * Returns this reading with the earlier value of each signal that has no newer sample since.
   * Without a new sample, a rate would be computed from no change and be 0 %.
   */
  public SignalReading after(SignalReading earlier) {
    Map<Signal, Sample> holding = new EnumMap<>(Signal.class);
    newest.forEach((signal, sample) -> {
      Sample before = earlier.newest.get(signal);
      boolean advanced = before == null || sample.epochSecond() > before.epochSecond();
      holding.put(signal, advanced ? sample : before);
    });
    return new SignalReading(holding, partial);
  }

  /**
   * Returns the samples to remember: these, and the earlier ones of signals that are missing or
   * partial here.
   */
  public SignalReading over(SignalReading earlier) {
    Map<Signal, Sample> all = new EnumMap<>(Signal.class);
    all.putAll(newest);
    all.keySet().removeAll(partial);
    earlier.newest.forEach(all::putIfAbsent);
    return new SignalReading(all);
  }

  /** Returns the signals that are missing here and had a sample since a moment. */
  public Set<Signal> lostOf(SignalReading earlier, long sinceEpochSecond) {
    return earlier.newest.entrySet().stream()
        .filter(entry -> !newest.containsKey(entry.getKey()))
        .filter(entry -> entry.getValue().epochSecond() >= sinceEpochSecond)
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }

  /** Returns the value of a signal; empty if it is missing or partial. */
  public OptionalDouble whole(Signal signal) {
    return Optional.ofNullable(newest.get(signal))
        .filter(sample -> !partial.contains(signal))
        .map(sample -> OptionalDouble.of(sample.value()))
        .orElse(OptionalDouble.empty());
  }

  /** Returns the values alone. */
  public Map<Signal, Double> values() {
    Map<Signal, Double> values = new EnumMap<>(Signal.class);
    newest.forEach((signal, sample) -> values.put(signal, sample.value()));
    return values;
  }

  /** Returns the samples since a moment. One from the future counts as measured now. */
  public SignalReading between(long sinceEpochSecond, long nowEpochSecond) {
    Map<Signal, Sample> fresh = new HashMap<>(newest);
    fresh.values().removeIf(sample -> sample.epochSecond() < sinceEpochSecond);
    fresh.replaceAll((signal, sample) ->
        new Sample(sample.value(), Math.min(nowEpochSecond, sample.epochSecond())));
    return new SignalReading(fresh, partial);
  }
}
