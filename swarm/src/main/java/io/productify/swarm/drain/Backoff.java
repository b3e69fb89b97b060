package io.productify.swarm.drain;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.swarm.docker.Node;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * The wait of the hooks after they failed to take a node away. It stands in a label of the node, so
 * that it outlives the daemon.
 */
public final class Backoff {

  private static final String LABEL = "swarmctl.backoff";
  private static final Duration FIRST = Duration.ofMinutes(10);
  private static final int MOST_DOUBLINGS = 5;
  private static final Duration FORGOTTEN = Duration.ofDays(1);

  private Backoff() {}

  /** Fails until the wait is over. */
  public static void requireOver(Node node, Instant now) {
    Instant until = until(node);
    if (now.isBefore(until)) {
      throw new Failure(
          "the last try with %1$s failed, so the next is after %2$s: docker node update --label-rm %3$s %1$s ends the wait"
              .formatted(node.name(), until, LABEL));
    }
  }

  /** Returns the node after one more failure, which doubles the wait. */
  public static Node after(Node node, Instant now) {
    long failures =
        now.isAfter(until(node).plus(FORGOTTEN))
            ? 0
            : Json.parse(node.label(LABEL)).number("failures");
    Instant until = now.plus(FIRST.multipliedBy(1L << Math.min(failures, MOST_DOUBLINGS)));
    return node.withLabel(
        LABEL,
        Json.of(Map.of("failures", failures + 1, "until", until.getEpochSecond())).toString());
  }

  private static Instant until(Node node) {
    return Instant.ofEpochSecond(Json.parse(node.label(LABEL)).number("until"));
  }
}
