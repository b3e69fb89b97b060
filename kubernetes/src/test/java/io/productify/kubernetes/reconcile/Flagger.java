package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.Manifests;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.Collectors;

/**
 * Replays what Flagger 1.44.0 writes to autoscalers with its default options. The source is {@code
 * hpa_reconciler.go} and {@code scaled_object_reconciler.go} in its {@code pkg/canary}.
 */
final class Flagger {

  private final FakeCluster cluster;

  /** The Canary's {@code primaryScalerReplicas.minReplicas}. */
  OptionalInt primaryMinimum = OptionalInt.empty();

  Flagger(FakeCluster cluster) {
    this.cluster = cluster;
  }

  /** Makes the primary. It gets the labels, and only a ScaledObject gets the annotations. */
  void initialize(Json own) {
    cluster.ofCanary = Optional.of(own);
    Map<String, String> labels = own.texts("metadata/labels");
    Map<String, String> annotations = isOfKeda() ? own.texts("metadata/annotations") : Map.of();
    Json fields =
        Json.parse("{'f:metadata':{'f:ownerReferences':{}}}")
            .with("f:metadata/f:labels", owned(labels))
            .with("f:metadata/f:annotations", owned(annotations));
    cluster.store(
        own.with("metadata/name", "shop-primary")
            .with("metadata/labels", labels)
            .with("metadata/annotations", annotations)
            .with(
                "metadata/ownerReferences",
                List.of(Map.of("apiVersion", "flagger.app/v1beta1", "kind", "Canary")))
            .with(
                "metadata/managedFields",
                List.of(Map.of("manager", "flagger", "fieldsV1", fields.tree())))
            .with("spec", spec().tree()));
  }

  private static Map<String, Object> owned(Map<String, String> texts) {
    return texts.keySet().stream().collect(Collectors.toMap(key -> "f:" + key, key -> Map.of()));
  }

  /** Changes the user's own autoscaler, as a deploy does. */
  void deploy(String patch) {
    cluster.ofCanary = cluster.ofCanary.map(own -> Manifests.patched(own, Json.parse(patch)));
  }

  /**
   * One interval of the phase Promoting: it replaces the spec. An HPA keeps its labels and
   * annotations, and a ScaledObject whose spec differs loses all of them.
   */
  void promote() {
    Json primary = cluster.scaler.orElseThrow();
    if (isOfKeda() && !primary.at("spec").equals(spec())) {
      primary = primary.with("metadata/labels", Map.of()).with("metadata/annotations", Map.of());
    }
    cluster.store(primary.with("spec", spec().tree()));
  }

  /** The API server gives an HPA without a minimum that of 1. */
  private Json spec() {
    Json spec =
        cluster.ofCanary.orElseThrow().at("spec").with("scaleTargetRef/name", "shop-primary");
    if (primaryMinimum.isPresent()) {
      return spec.with(isOfKeda() ? "minReplicaCount" : "minReplicas", primaryMinimum.getAsInt());
    }
    return isOfKeda() || spec.has("minReplicas") ? spec : spec.with("minReplicas", 1);
  }

  private boolean isOfKeda() {
    return cluster.ofCanary.orElseThrow().text("kind").equals("ScaledObject");
  }
}
