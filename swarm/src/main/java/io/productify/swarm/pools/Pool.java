package io.productify.swarm.pools;

import io.productify.client.Failure;
import io.productify.client.Http;
import io.productify.client.Json;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Node;
import io.productify.timeout.FixedTimeout;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An autoscaling group of Heat. Its members are the workers with the label {@code pool} of its
 * name.
 *
 * @param scaleOut signed URL that adds a machine
 * @param scaleIn signed URL that removes one; empty if the pool never shrinks
 * @param cooldown time that a machine gets to join
 */
public record Pool(String name, URI scaleOut, Optional<URI> scaleIn, Duration cooldown) {

  private static final Duration LIMIT = FixedTimeout.ofSeconds(10);
  private static final Duration USUAL_COOLDOWN = Duration.ofMinutes(10);
  private static final Set<String> KEYS =
      Set.of("scale_out_url", "scale_in_url", "cooldown_seconds");

  /** Each order without a machine doubles the wait, up to this many times. */
  private static final int MOST_DOUBLINGS = 3;

  /** Reads the pools file. */
  public static Map<String, Pool> parse(String text) {
    Map<String, Pool> pools = new TreeMap<>();
    Json.parse(text).fields().forEach((name, json) -> pools.put(name, of(name, json)));
    if (pools.isEmpty()) {
      throw new Failure(
          "the pools file must be JSON such as {\"default\": {\"scale_out_url\": \"https://...\"}}");
    }
    return pools;
  }

  private static Pool of(String name, Json json) {
    long seconds =
        json.has("cooldown_seconds") ? json.number("cooldown_seconds") : USUAL_COOLDOWN.toSeconds();
    if (seconds < 1 || seconds > 86_400 || !KEYS.containsAll(json.fields().keySet())) {
      throw new Failure(
          "pool "
              + name
              + " may have scale_out_url, scale_in_url, and cooldown_seconds from 1 to 86400");
    }
    return new Pool(
        name,
        Http.url("scale_out_url of pool " + name, json.text("scale_out_url")),
        Optional.of(json.text("scale_in_url"))
            .filter(url -> !url.isEmpty())
            .map(url -> Http.url("scale_in_url of pool " + name, url)),
        Duration.ofSeconds(seconds));
  }

  /** Returns the members, oldest first. */
  List<Node> members(Cluster cluster) {
    return cluster.nodes().stream()
        .filter(node -> !node.isManager() && node.anyLabel("pool").equals(name))
        .sorted(Comparator.comparing(Node::joinedAt))
        .toList();
  }

  /** Returns the label of a manager that holds the last order, so that it outlives the daemon. */
  String orderLabel() {
    return "swarmctl.ordered." + name;
  }

  private Json lastOrder(Cluster cluster) {
    return cluster.nodes().stream()
        .map(node -> Json.parse(node.label(orderLabel())))
        .max(Comparator.comparingLong(order -> order.number("at")))
        .orElse(Json.parse(""));
  }

  private Instant orderedAt(Cluster cluster) {
    return Instant.ofEpochMilli(lastOrder(cluster).number("at"));
  }

  /**
   * Returns the orders in a row after which no machine has joined. Heat answers 200 also if it
   * fails.
   */
  long unanswered(Cluster cluster) {
    Instant ordered = orderedAt(cluster);
    return members(cluster).stream().anyMatch(node -> node.joinedAt().isAfter(ordered))
        ? 0
        : lastOrder(cluster).number("tries");
  }

  boolean mayOrder(Cluster cluster, Instant now) {
    long doublings = Math.max(0, Math.min(MOST_DOUBLINGS, unanswered(cluster) - 1));
    return !now.isBefore(orderedAt(cluster).plus(cooldown.multipliedBy(1L << doublings)));
  }

  /** Tells whether a machine was ordered or has joined within the cooldown. */
  boolean justGrew(Cluster cluster, Instant now) {
    return Stream.concat(
            Stream.of(orderedAt(cluster)), members(cluster).stream().map(Node::joinedAt))
        .anyMatch(now.minus(cooldown)::isBefore);
  }

  /** Sends a signal to a URL exactly as it was signed, and returns the status of the answer. */
  static int signal(URI url) {
    try {
      return Http.post(url, "", LIMIT).status();
    } catch (IOException e) {
      // The message of the exception may hold the signature.
      throw new Failure(
          "Heat at " + url.getHost() + " does not respond (" + e.getClass().getSimpleName() + ")");
    }
  }
}
