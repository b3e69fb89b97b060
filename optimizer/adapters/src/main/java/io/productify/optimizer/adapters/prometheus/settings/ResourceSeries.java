package io.productify.optimizer.adapters.prometheus.settings;

import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/**
 * The series in which a kind of server exports one resource. Those of a replica add up.
 *
 * @param id its key in the file
 * @param name for people, such as {@code threads}
 * @param use at least 1 series, of which the first with data counts
 * @param poolLabels tell separate pools of a replica apart, of which the busiest counts
 * @param holdsRequests whether a request keeps its slot while it waits for anything else
 */
public record ResourceSeries(
    String id,
    String name,
    Measure measure,
    List<Selector> use,
    Limit limit,
    List<String> poolLabels,
    boolean holdsRequests) {

  /** The quantity that the series of the use measure. */
  public enum Measure {
    /** A gauge of the busy slots. */
    BUSY,
    /** A counter of the seconds for which slots were held. */
    BUSY_SECONDS,
    /** A gauge of the free slots. */
    IDLE;

    String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The slots of a replica; unknown if both parts are empty.
   *
   * @param gauges of which the first with data counts
   */
  public record Limit(List<Selector> gauges, OptionalDouble fixed) {
    public Limit {
      if (fixed.stream().anyMatch(slots -> !(slots > 0 && Double.isFinite(slots)))) {
        throw new IllegalArgumentException("must be above 0, was " + fixed.getAsDouble());
      }
      gauges = List.copyOf(gauges);
    }
  }

  public ResourceSeries {
    if (!id.matches("[a-z][a-z0-9_-]{0,63}")) {
      throw new IllegalArgumentException("its key must be of a-z 0-9 _ -, and begin with a letter");
    }
    if (!name.matches("[\\p{L}\\p{N}][\\p{L}\\p{N} _-]{0,39}")) {
      throw new IllegalArgumentException(
          "name must be at most 40 letters, digits and spaces, such as threads; was '%s'"
              .formatted(name));
    }
    if (use.isEmpty()) {
      throw new IllegalArgumentException(measure.key() + " must name at least 1 series");
    }
    if (measure == Measure.IDLE && limit.gauges().isEmpty()) {
      throw new IllegalArgumentException("idle needs a gauge as its limit");
    }
    use = List.copyOf(use);
    poolLabels = List.copyOf(poolLabels);
  }
}
