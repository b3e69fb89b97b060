package io.productify.optimizer.load.source;

import java.util.Arrays;
import java.util.Set;

/** A sign of an overload that a source of load can see. A counter inside a replica sees none. */
public enum Sight {
  /** Its response times include the wait for a worker. */
  WAITING,
  /** It counts the requests that a full replica does not take. */
  REFUSALS,
  /** It counts the requests whose client gives up. */
  ABANDONMENT;

  /** The words for a share of good requests whose source sees no overload. */
  public static final String INSIDE = "counted inside the replicas";

  /** A full replica refuses requests or queues them, and a queue shows in either of two ways. */
  public static boolean showOverload(Set<Sight> sights) {
    return sights.contains(REFUSALS) && (sights.contains(WAITING) || sights.contains(ABANDONMENT));
  }

  /** Reads an entry of {@code sees}. */
  public static Sight parse(String text) {
    return Arrays.stream(values())
        .filter(sight -> sight.name().equalsIgnoreCase(text.strip()))
        .findAny()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "each entry must be waiting, refusals or abandonment, was " + text));
  }
}
