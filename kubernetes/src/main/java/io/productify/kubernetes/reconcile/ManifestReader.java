package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.control.NearestName;
import io.productify.control.PolicyReader;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Minimum;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Wishes;
import io.productify.kubernetes.cluster.Workload;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads a resource, or the label and the annotations of another object, as the controller will.
 * Each object is read alone, because those that complete it may be in other files.
 */
public final class ManifestReader implements PolicyReader {
  private static final String PREFIX = "productify.io/";
  private static final Duration ANY_INTERVAL = Duration.ofSeconds(15);
  private static final Workload ANY_WORKLOAD =
      new Workload(
          "",
          "",
          1,
          new Workload.Pods(1, Optional.empty(), Optional.empty()),
          false,
          false,
          new Workload.Size(1, 0, 1));
  private static final Map<String, String> ANNOTATION_OF_FIELD =
      Map.of(
          "check.load", Wishes.LOAD,
          "overrides.service_level", Wishes.SERVICE_LEVEL,
          "overrides.max_wait", Wishes.MAX_WAIT,
          "overrides.pause_scale_down", Wishes.PAUSE_SCALE_DOWN,
          "overrides.pause_scale_up", Wishes.PAUSE_SCALE_UP);

  @Override
  public List<Policy> read(String document) {
    Json written = Json.parse(document);
    if (!written.has("kind")) {
      return List.of();
    }
    String namespace = written.text("metadata/namespace");
    Json object = namespace.isEmpty() ? written.with("metadata/namespace", "default") : written;
    String subject =
        "%s %s%s"
            .formatted(
                object.text("kind"),
                namespace.isEmpty() ? "" : namespace + "/",
                object.text("metadata/name"));
    if (object.text("kind").equals(Autoscaler.KIND)) {
      return List.of(ofResource(subject, object));
    }
    boolean asks =
        Stream.of("metadata", "spec/template/metadata")
            .anyMatch(path -> !ownKeys(object.at(path)).isEmpty());
    return asks ? List.of(ofLabelled(subject, object)) : List.of();
  }

  private static Policy ofResource(String subject, Json object) {
    Autoscaler resource = Autoscaler.of(object);
    List<String> mistakes = new ArrayList<>();
    try {
      Pause.of(resource);
    } catch (Failure e) {
      mistakes.add(Failure.explain(e));
    }
    return new Policy(
        subject, mistakes, List.of(), Optional.of(request(resource)), Planner::fieldOf);
  }

  private static Policy ofLabelled(String subject, Json object) {
    Map<String, String> annotations = object.texts("metadata/annotations");
    List<String> mistakes = misplaced(object);
    Optional<String> request = Optional.empty();
    try {
      PodAutoscaler scaler = scaler(object);
      Assistant.requireUsableMinimum(scaler);
      request =
          LabelledSpec.of(scaler, List.of(scaler.wishes()), new Wishes("observe", "", "", ""))
              .map(spec ->
                  request(Autoscaler.of(object.with("spec", spec.with(load(spec)).tree()))));
    } catch (Failure e) {
      mistakes.add(Failure.explain(e));
    }
    return new Policy(
        subject,
        mistakes,
        List.of(),
        request,
        field ->
            Optional.ofNullable(ANNOTATION_OF_FIELD.get(field))
                .filter(annotations::containsKey)
                .orElse(""));
  }

  /** A workload or a namespace is read as an HPA with its wishes. */
  private static PodAutoscaler scaler(Json object) {
    // The targets of metrics are quantities, which need Kubernetes' library.
    List<Map<String, String>> metrics =
        object.list("spec/metrics").stream().map(one -> Map.of("type", one.text("type"))).toList();
    return switch (object.text("kind")) {
      case "ScaledObject" -> PodAutoscaler.ofScaledObject(object);
      case "HorizontalPodAutoscaler" -> PodAutoscaler.ofHpa(object.with("spec/metrics", metrics));
      default -> PodAutoscaler.ofHpa(object.with("spec", Map.of("maxReplicas", Integer.MAX_VALUE)));
    };
  }

  /** Where the cluster would tell the load, any load of the same kind stands in for it. */
  private static ChosenLoad load(LabelledSpec spec) {
    if (spec.searchesItsLoad()) {
      return new ChosenLoad("istio:any", "", "");
    }
    return spec.wishes().load().isEmpty() && spec.scaler().traits().queues().size() != 1
        ? new ChosenLoad("rabbitmq:any", "", "")
        : spec.namedLoad();
  }

  private static String request(Autoscaler resource) {
    return new PlanRequest(
            resource, ANY_WORKLOAD, Instant.EPOCH, false, Optional.empty(), Optional.empty())
        .body(ANY_INTERVAL, List::of)
        .toString();
  }

  /** Names the keys that the controller does not read, or not in their place. */
  private static List<String> misplaced(Json object) {
    List<String> annotations = new ArrayList<>(ANNOTATION_OF_FIELD.values());
    annotations.addAll(Minimum.ANNOTATIONS);
    List<String> mistakes = new ArrayList<>();
    for (String key : ownKeys(object.at("metadata"))) {
      if (key.equals(Wishes.MODE)) {
        if (object.texts("metadata/annotations").containsKey(key)) {
          mistakes.add(key + " has no effect as an annotation: move it to the labels");
        }
      } else if (!annotations.contains(key)) {
        mistakes.add(unknown(key, annotations));
      } else if (object.texts("metadata/labels").containsKey(key)) {
        mistakes.add(key + " has no effect as a label: move it to the annotations");
      }
    }
    ownKeys(object.at("spec/template/metadata")).stream()
        .filter(key -> !ownKeys(object.at("metadata")).contains(key))
        .forEach(key ->
            mistakes.add(key + " has no effect on pods: move it to the metadata of the workload"));
    return mistakes;
  }

  private static String unknown(String key, Collection<String> annotations) {
    List<String> names =
        Stream.concat(annotations.stream(), Stream.of(Wishes.MODE))
            .map(known -> known.substring(PREFIX.length()))
            .toList();
    return key
        + " has no effect on this object"
        + NearestName.of(key.substring(PREFIX.length()), names)
            .map(name -> " (did you mean %s%s?)".formatted(PREFIX, name))
            .orElse(": see docs/kubernetes.md");
  }

  private static List<String> ownKeys(Json metadata) {
    return Stream.of("labels", "annotations")
        .flatMap(part -> metadata.texts(part).keySet().stream())
        .filter(key -> key.startsWith(PREFIX))
        .distinct()
        .toList();
  }
}
