package io.productify.kubernetes.cluster;

import io.productify.client.Json;

/**
 * A workload, whichever version of its API names it.
 *
 * @param group empty for the core group
 */
public record Target(String namespace, String group, String kind, String name) {

  /** Returns the target of a resource or an HPA. It is always in the namespace of that object. */
  static Target of(Json autoscaler) {
    Json reference = autoscaler.at("spec/scaleTargetRef");
    String apiVersion = reference.text("apiVersion");
    return new Target(
        autoscaler.text("metadata/namespace"),
        apiVersion.substring(0, Math.max(0, apiVersion.indexOf('/'))),
        reference.text("kind"),
        reference.text("name"));
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
