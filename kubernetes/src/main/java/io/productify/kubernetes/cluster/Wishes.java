package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The label and the annotations by which an object asks for a resource. Each is empty if it is not
 * set, and none is checked.
 *
 * @param pauses the values of the two annotations that pause a direction, by their keys
 */
public record Wishes(
    String mode, String serviceLevel, String load, String maxWait, Map<String, String> pauses) {

  public static final String MODE = "productify.io/mode";
  public static final String SERVICE_LEVEL = "productify.io/service-level";
  public static final String LOAD = "productify.io/load";
  public static final String MAX_WAIT = "productify.io/max-wait";
  public static final String PAUSE_SCALE_DOWN = "productify.io/pause-scale-down";
  public static final String PAUSE_SCALE_UP = "productify.io/pause-scale-up";
  public static final Wishes NONE = new Wishes("", "", "", "");

  /** Creates wishes without a pause. */
  public Wishes(String mode, String serviceLevel, String load, String maxWait) {
    this(mode, serviceLevel, load, maxWait, Map.of());
  }

  static Wishes of(Json object) {
    Map<String, String> annotations = object.texts("metadata/annotations");
    return new Wishes(
        object.texts("metadata/labels").getOrDefault(MODE, ""),
        annotations.getOrDefault(SERVICE_LEVEL, "").strip(),
        annotations.getOrDefault(LOAD, "").strip(),
        annotations.getOrDefault(MAX_WAIT, "").strip(),
        Stream.of(PAUSE_SCALE_DOWN, PAUSE_SCALE_UP)
            .filter(annotations::containsKey)
            .collect(Collectors.toUnmodifiableMap(key -> key, annotations::get)));
  }

  /** Returns these wishes, with those of a wider scope where they are silent. */
  public Wishes or(Wishes wider) {
    Map<String, String> nearest = new TreeMap<>(wider.pauses);
    pauses.forEach((key, own) -> nearest.merge(key, own, Wishes::inForce));
    return new Wishes(
        mode.isEmpty() ? wider.mode : mode,
        serviceLevel.isEmpty() ? wider.serviceLevel : serviceLevel,
        load.isEmpty() ? wider.load : load,
        maxWait.isEmpty() ? wider.maxWait : maxWait,
        nearest);
  }

  /** Only false exempts a workload from a wider pause. Otherwise the later end applies. */
  private static String inForce(String wider, String own) {
    return !own.strip().equalsIgnoreCase("false") && end(wider).isAfter(end(own)) ? wider : own;
  }

  /** The optimizer takes an end that it cannot read for a pause without one. */
  private static Instant end(String pause) {
    try {
      return pause.strip().equalsIgnoreCase("false")
          ? Instant.MIN
          : OffsetDateTime.parse(pause.strip()).toInstant();
    } catch (DateTimeException e) {
      return Instant.MAX;
    }
  }

  public Wishes withoutMaxWait() {
    return new Wishes(mode, serviceLevel, load, "", pauses);
  }
}
