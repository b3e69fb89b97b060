package io.productify.swarm.pools;

import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Node;
import java.util.Locale;

/** Why a hook has drained a node. It stands in a label of the node while that stays drained. */
enum Departure {
  /** The machine is powered off or removed by others. Heat may still have it. */
  SHUTDOWN,
  /** Heat has accepted the signal to remove it. */
  RETURNED;

  private static final String LABEL = "swarmctl.departure";

  boolean isNotedOn(Node node) {
    return node.isDrained() && node.label(LABEL).equalsIgnoreCase(name());
  }

  /** Notes it on a node, if that is drained now. */
  void note(Docker docker, Node read) {
    Node node = docker.cluster().requireNode(read.id());
    if (node.isDrained()) {
      docker.update(node, node.withLabel(LABEL, name().toLowerCase(Locale.ROOT)).spec());
    }
  }

  /** Returns a node that is back without the note, so that a later drain by hand has none. */
  static Node forgotten(Node node) {
    return node.isDrained() || node.label(LABEL).isEmpty() ? node : node.withLabel(LABEL, "");
  }
}
