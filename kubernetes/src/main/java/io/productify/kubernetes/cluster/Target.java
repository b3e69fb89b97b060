package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Optional;

/**
 * A workload, whichever version of its API names it.
 *
 * @param group empty for the core group
 */
public record Target(String namespace, String group, String kind, String name) {

  static final String PRIMARY = "-primary";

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

  /** Returns the workload that serves if this one is a canary of Flagger. */
  public Target primary() {
    return new Target(namespace, group, kind, name + PRIMARY);
  }

  /** Returns the workload whose primary this one would be. */
  Optional<Target> canary() {
    return Optional.of(name)
        .filter(any -> name.endsWith(PRIMARY))
        .map(any ->
            new Target(
                namespace, group, kind, name.substring(0, name.length() - PRIMARY.length())));
  }

  @Override
  public String toString() {
    return kind + " " + name;
  }
}
