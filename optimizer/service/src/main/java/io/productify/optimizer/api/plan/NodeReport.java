package io.productify.optimizer.api.plan;

import static io.productify.optimizer.api.input.RequestReader.text;

import io.productify.optimizer.load.NodeSource.ClusterNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node that the caller knows, for the engine {@code node-share}.
 *
 * @param schedulable whether it may run a replica; false if it is missing
 */
public record NodeReport(
    @Nullable Boolean schedulable,
    @Nullable String nodeClass,
    @Nullable String nodePool,
    @Nullable String datacenter,
    @Nullable Map<String, @Nullable String> meta) {

  ClusterNode node(String name) {
    Map<String, String> entries = new HashMap<>();
    if (meta != null) {
      meta.forEach((key, value) -> entries.put(key, text(value)));
    }
    return new ClusterNode(
        name,
        Boolean.TRUE.equals(schedulable),
        new ClusterNode.Place(text(nodeClass), text(nodePool), text(datacenter)),
        Optional.of(entries));
  }
}
