package io.productify.optimizer.api.plan;

import io.productify.optimizer.api.guard.Violation;
import io.productify.optimizer.api.input.RequestReader;
import io.productify.optimizer.load.Signal;
import io.productify.optimizer.load.SignalReading;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.jspecify.annotations.Nullable;

/**
 * Signals that the caller has measured. With them, none are read from Prometheus.
 *
 * @param measuredAt RFC 3339; the time of the request if it is missing
 * @param values by name; a name that is unknown, and a value that is null, negative or not finite,
 *     are ignored
 */
public record SignalsBody(
    @Schema(format = "date-time") @Nullable String measuredAt,
    @Nullable Map<String, @Nullable Double> values) {

  /** Returns signals to repeat a request with. */
  public static SignalsBody of(SignalReading reading) {
    Map<String, @Nullable Double> values = new TreeMap<>();
    reading.values().forEach((signal, value) -> values.put(key(signal), value));
    return new SignalsBody(null, values);
  }

  private static String key(Signal signal) {
    return signal.name().toLowerCase(Locale.ROOT);
  }

  SignalReading reading(List<Violation> violations) {
    long time =
        Optional.ofNullable(measuredAt)
            .flatMap(text -> RequestReader.time("signals.measured_at", text, violations))
            .map(Instant::getEpochSecond)
            .orElse(Long.MAX_VALUE);
    Map<Signal, SignalReading.Sample> samples = new EnumMap<>(Signal.class);
    for (Signal signal : Signal.values()) {
      Double value = values == null ? null : values.get(key(signal));
      if (value != null && value >= 0 && Double.isFinite(value)) {
        samples.put(signal, new SignalReading.Sample(value, time));
      }
    }
    return new SignalReading(samples);
  }
}
