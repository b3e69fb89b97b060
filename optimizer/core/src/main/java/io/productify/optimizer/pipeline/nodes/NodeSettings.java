package io.productify.optimizer.pipeline.nodes;

import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.productify.optimizer.plan.engine.policy.PolicyField;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The node settings of a policy: a rule for the replica count, and a filter for the nodes that
 * count.
 *
 * @param rule gives the replica count for a number of nodes
 * @param nodeClass count only nodes of this class, if set
 * @param nodePool count only nodes of this pool, if set
 * @param datacenter count only nodes of this datacenter, if set
 * @param meta count only nodes with all these meta entries
 */
public record NodeSettings(
    NodeRule rule,
    Optional<String> nodeClass,
    Optional<String> nodePool,
    Optional<String> datacenter,
    Map<String, String> meta) {

  public NodeSettings {
    meta = Map.copyOf(meta);
  }

  /**
   * Reads the settings.
   *
   * @param values the values of the policy
   * @return empty if the policy sets neither a percentage nor a fixed count
   * @throws IllegalArgumentException if a value is out of range; the message names it
   */
  public static Optional<NodeSettings> of(Map<PolicyField, Object> values) {
    return rule(values)
        .map(rule ->
            new NodeSettings(
                rule,
                text(values, PolicyField.NODE_CLASS),
                text(values, PolicyField.NODE_POOL),
                text(values, PolicyField.NODE_DATACENTER),
                meta(values)));
  }

  private static Optional<NodeRule> rule(Map<PolicyField, Object> values) {
    OptionalInt fixed = whole(values, PolicyField.NODE_STATIC_SERVERS);
    if (fixed.isPresent()) {
      return Optional.of(new NodeRule.Fixed(fixed.getAsInt()));
    }
    OptionalInt percentage = whole(values, PolicyField.NODE_PERCENTAGE);
    return percentage.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new NodeRule.Share(
                percentage.getAsInt(),
                whole(values, PolicyField.NODE_MIN_SERVERS),
                whole(values, PolicyField.NODE_MAX_SERVERS)));
  }

  /** The type of the field allows only maps of text. */
  @SuppressWarnings("unchecked")
  private static Map<String, String> meta(Map<PolicyField, Object> values) {
    return (Map<String, String>) values.getOrDefault(PolicyField.NODE_META, Map.of());
  }

  private static OptionalInt whole(Map<PolicyField, Object> values, PolicyField field) {
    Object value = values.get(field);
    return value == null ? OptionalInt.empty() : OptionalInt.of((Integer) value);
  }

  private static Optional<String> text(Map<PolicyField, Object> values, PolicyField field) {
    return Optional.ofNullable((String) values.get(field));
  }

  /** Tells whether a node is ready, eligible, and matches the filter. */
  boolean matches(ClusterNode node) {
    return node.schedulable()
        && nodeClass.stream().allMatch(node.place().nodeClass()::equals)
        && nodePool.stream().allMatch(node.place().nodePool()::equals)
        && datacenter.stream().allMatch(node.place().datacenter()::equals)
        && node.meta().orElse(Map.of()).entrySet().containsAll(meta.entrySet());
  }

  /** Returns the number of matching nodes; empty if the filter needs meta that is unknown. */
  public OptionalInt count(Collection<ClusterNode> nodes) {
    boolean isKnown = meta.isEmpty() || nodes.stream().allMatch(node -> node.meta().isPresent());
    return isKnown
        ? OptionalInt.of((int) nodes.stream().filter(this::matches).count())
        : OptionalInt.empty();
  }
}
