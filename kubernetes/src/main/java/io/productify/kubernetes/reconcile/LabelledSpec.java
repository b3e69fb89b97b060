package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.PlainText;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.HpaMetric;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Wishes;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The spec that a label asks for.
 *
 * @param wishes those of the workload, its autoscaler and its namespace
 */
record LabelledSpec(PodAutoscaler scaler, Wishes wishes) {

  private static final String OFF = "off";
  private static final double DEFAULT_SERVICE_LEVEL = 99.9;

  /** The limits of the resource's schema. */
  private static final double HIGHEST_SERVICE_LEVEL = 99.999;

  private static final int MAX_REPLICAS = 10_000;
  private static final int LONGEST_NAME = 253;

  /** Returns the spec; empty if none is asked for. Fails if the mode cannot be read. */
  static Optional<LabelledSpec> of(PodAutoscaler scaler, Wishes ofWorkload, Wishes ofNamespace) {
    Wishes wishes = ofWorkload.or(scaler.wishes()).or(ofNamespace);
    if (wishes.mode().isEmpty()
        || wishes.mode().equals(OFF)
        || scaler.wishes().mode().equals(OFF)) {
      return Optional.empty();
    }
    if (!wishes.mode().matches("observe|assist")) {
      throw unreadable(Wishes.MODE, wishes.mode(), "observe, assist or off");
    }
    return Optional.of(new LabelledSpec(scaler, wishes));
  }

  private static Failure unreadable(String key, String value, String legal) {
    return new Failure(
        "%s=%s cannot be read, so nothing changes: set it to %s"
            .formatted(key, PlainText.shortened(value, 40), legal));
  }

  /** No manifest is likely to have this name, whose installation would then fail. */
  Autoscaler.Name name() {
    String name = (scaler.isScaledObject() ? "keda-" : "hpa-") + scaler.reference().name();
    return new Autoscaler.Name(
        scaler.target().namespace(), name.substring(0, Math.min(LONGEST_NAME, name.length())));
  }

  /**
   * Returns the spec. Fails if an annotation cannot be read.
   *
   * @param found asks for the load of the workload, as its fields in a spec
   */
  Json with(Supplier<Json> found) {
    Target target = scaler.target();
    int max = Math.max(1, Math.min(MAX_REPLICAS, scaler.max()));
    double serviceLevel = serviceLevel();
    Json load = wishes.load().isEmpty() ? found.get() : Json.of(Map.of("name", typedLoad()));
    return Json.of(
        Map.of(
            "mode", wishes.mode(),
            "scaleTargetRef",
                Map.of(
                    "apiVersion", scaler.targetApiVersion(),
                    "kind", target.kind(),
                    "name", target.name()),
            "minReplicas", Math.min(max, scaler.minimum().own()),
            "maxReplicas", max,
            "load", withCpuTarget(load).with("serviceLevel", serviceLevel).tree()));
  }

  private String typedLoad() {
    if (!wishes.load().matches("cpu|[a-z0-9_-]+:.+")) {
      throw unreadable(Wishes.LOAD, wishes.load(), "cpu, or to SOURCE:NAME such as istio:shop");
    }
    return wishes.load();
  }

  private double serviceLevel() {
    String text = wishes.serviceLevel();
    if (text.isEmpty()) {
      return DEFAULT_SERVICE_LEVEL;
    }
    double level = text.matches("\\d{1,2}(\\.\\d+)?") ? Double.parseDouble(text) : 0;
    if (level < 1 || level > HIGHEST_SERVICE_LEVEL) {
      throw unreadable(Wishes.SERVICE_LEVEL, text, "a percentage from 1 to 99.999, such as 99.9");
    }
    return level;
  }

  private Json withCpuTarget(Json load) {
    return scaler.metrics().stream()
        .filter(any -> load.text("name").equals("cpu"))
        .filter(metric -> metric.unit() == HpaMetric.Unit.PERCENT_OF_THE_CPU_REQUEST)
        .filter(metric -> metric.name().equals("cpu"))
        .findFirst()
        .map(cpu -> load.with("parameters/target_cpu_utilization", (long) cpu.target()))
        .orElse(load);
  }
}
