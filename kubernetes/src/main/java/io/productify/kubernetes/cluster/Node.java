package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The fields of a node that a share of the nodes depends on, without heartbeats and conditions.
 *
 * @param taints those that keep pods away, without those that only mirror a condition
 */
public record Node(
    String name, boolean schedulable, Map<String, String> labels, List<Json> taints) {

  /** A node with a passing problem must lower no count. */
  private static final Pattern OF_A_CONDITION =
      Pattern.compile(
          "node\\.kubernetes\\.io/(not-ready|unreachable|network-unavailable|\\w+-pressure)");

  static Node of(Json object) {
    return new Node(
        object.text("metadata/name"),
        !object.is("spec/unschedulable"),
        object.texts("metadata/labels"),
        object.list("spec/taints").stream()
            .filter(taint -> !taint.text("effect").equals("PreferNoSchedule"))
            .filter(taint -> !OF_A_CONDITION.matcher(taint.text("key")).matches())
            .toList());
  }

  /** Tells whether a pod with these tolerations may be placed on it. */
  public boolean admits(List<Json> tolerations) {
    return taints.stream()
        .allMatch(taint -> tolerations.stream().anyMatch(one -> tolerates(one, taint)));
  }

  /** An operator that compares numbers is taken to match, so that no count falls by it. */
  private static boolean tolerates(Json toleration, Json taint) {
    return List.of("", taint.text("key")).contains(toleration.text("key"))
        && List.of("", taint.text("effect")).contains(toleration.text("effect"))
        && (!List.of("", "Equal").contains(toleration.text("operator"))
            || toleration.text("value").equals(taint.text("value")));
  }
}
