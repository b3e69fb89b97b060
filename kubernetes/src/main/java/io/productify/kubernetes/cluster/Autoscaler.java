package io.productify.kubernetes.cluster;

import io.productify.client.Json;
import java.util.Map;

/**
 * A {@code ProductifyAutoscaler}. The schema of the API server has checked it.
 *
 * @param generation rises with each change of the spec
 * @param created RFC 3339
 * @param pauses its annotations that pause it, and misspellings of them
 */
public record Autoscaler(
    Name name,
    String uid,
    long generation,
    String created,
    Target target,
    Json spec,
    Map<String, String> pauses,
    Author author) {

  static final String API_VERSION = "productify.io/v1alpha1";
  static final String PLURAL = "productifyautoscalers";

  public static final String KIND = "ProductifyAutoscaler";

  /** The label of a resource that the controller has made. */
  static final String MANAGED_BY = "app.kubernetes.io/managed-by";

  /** The origin of a spec. */
  public enum Author {
    PERSON,
    /** A person has changed a resource that was made for a label, and it is theirs now. */
    EDITOR,
    LABEL
  }

  /** The name of a resource in the cluster. */
  public record Name(String namespace, String name) {

    String collection() {
      return "/apis/%s/namespaces/%s/%s".formatted(API_VERSION, namespace, PLURAL);
    }

    String path() {
      return collection() + "/" + name;
    }

    @Override
    public String toString() {
      return namespace + "/" + name;
    }
  }

  public static Autoscaler of(Json object) {
    Map<String, String> pauses = object.texts("metadata/annotations");
    pauses.keySet().removeIf(key -> !key.startsWith("productify.io/pause"));
    return new Autoscaler(
        new Name(object.text("metadata/namespace"), object.text("metadata/name")),
        object.text("metadata/uid"),
        object.number("metadata/generation"),
        object.text("metadata/creationTimestamp"),
        Target.of(object),
        object.at("spec"),
        pauses,
        author(object));
  }

  private static Author author(Json object) {
    if (!Managers.OWN.equals(object.texts("metadata/labels").get(MANAGED_BY))) {
      return Author.PERSON;
    }
    return Managers.ofOthers(object, "f:spec").isEmpty()
            && !Managers.lastApplied(object).has("spec")
        ? Author.LABEL
        : Author.EDITOR;
  }

  public Reference reference() {
    return new Reference(API_VERSION, KIND, name.namespace(), name.name(), uid);
  }

  /** Tells whether it writes the minimum of an HPA or a ScaledObject, and never the count. */
  public boolean assists() {
    return spec.text("mode").equals("assist");
  }

  public boolean followsCpu() {
    return spec.text("load/name").equals("cpu");
  }

  /** Tells whether it plans beside whatever scales its target, and changes no count. */
  public boolean observes() {
    return spec.text("mode").equals("observe");
  }

  public boolean followsLoad() {
    return spec.has("load");
  }

  public boolean followsNodes() {
    return spec.has("nodeShare");
  }

  public boolean isStatic() {
    return spec.has("static");
  }

  /** Returns the lowest count. Only with a load it is 1 by default. */
  public int min() {
    return spec.has("minReplicas") || !followsLoad() ? (int) spec.number("minReplicas") : 1;
  }

  /** Returns the highest count that the spec allows. */
  public int max() {
    if (isStatic()) {
      return (int) spec.number("static/numServers");
    }
    return spec.has("maxReplicas") ? (int) spec.number("maxReplicas") : Integer.MAX_VALUE;
  }

  /** Tells whether it follows the nodes, and one is among those that it selects. */
  public boolean selects(Node node) {
    return followsNodes()
        && node.schedulable()
        && node.labels().entrySet().containsAll(spec.texts("nodeShare/nodeSelector").entrySet());
  }
}
