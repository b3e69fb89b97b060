package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Map;

/** What a share of the nodes depends on. Heartbeats and conditions are no part of it. */
public record Node(String name, boolean schedulable, Map<String, String> labels) {

  static Node of(Json object) {
    return new Node(
        object.text("metadata/name"),
        !object.is("spec/unschedulable"),
        object.texts("metadata/labels"));
  }
}
