package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Json;
import io.productify.client.PlainText;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.HpaMetric;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Trigger;
import io.productify.kubernetes.cluster.Wishes;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The spec that a label asks for.
 *
 * @param wishes those of the workload, its autoscaler and its namespace
 */
record LabelledSpec(PodAutoscaler scaler, Wishes wishes) {

  private static final String OFF = "off";
  private static final double DEFAULT_SERVICE_LEVEL = 99.9;

  /**
   * The shipped sources beside which no CPU is read: queues, model servers, and series without
   * errors.
   */
  private static final String WITHOUT_CPU =
      "(default|rabbitmq|nats|kafka|sidekiq|celery|vllm|sglang):.*";

  /** The service level of model servers is the share of first tokens on time. */
  private static final String OF_A_MODEL = "(vllm|sglang):.*";

  private static final double MODEL_SERVICE_LEVEL = 99;

  /** The limits of the resource's schema. */
  private static final double HIGHEST_SERVICE_LEVEL = 99.999;

  private static final int MAX_REPLICAS = 10_000;
  private static final int LONGEST_NAME = 253;

  /**
   * Returns the spec; empty if none is asked for. Fails if the mode cannot be read.
   *
   * @param own those of the workload and its autoscaler, the nearest first
   */
  static Optional<LabelledSpec> of(PodAutoscaler scaler, List<Wishes> own, Wishes ofNamespace) {
    Wishes near = own.stream().reduce(Wishes.NONE, Wishes::or);
    // The longest wait of a namespace is for its queues.
    Wishes wishes =
        near.or(scaler.traits().queues().isEmpty() ? ofNamespace.withoutMaxWait() : ofNamespace);
    if (wishes.mode().isEmpty()
        || wishes.mode().equals(OFF)
        || own.stream().anyMatch(one -> one.mode().equals(OFF))) {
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

  /** Returns the spec. Fails if an annotation cannot be read. */
  Json with(ChosenLoad chosen) {
    Target target = scaler.target();
    int max = Math.max(1, Math.min(MAX_REPLICAS, scaler.max()));
    double serviceLevel = serviceLevel(chosen.fields().text("name"));
    Json load =
        wishes.maxWait().isEmpty() ? chosen.fields() : chosen.fields().with("maxWait", maxWait());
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
            "load", withPauses(withCpuTarget(load)).with("serviceLevel", serviceLevel).tree()));
  }

  boolean searchesItsLoad() {
    return wishes.load().isEmpty() && wishes.maxWait().isEmpty();
  }

  /** Returns the load that an annotation or a trigger names. Fails if none does. */
  ChosenLoad namedLoad() {
    if (!wishes.load().isEmpty()) {
      return new ChosenLoad(typedLoad(), "", "the annotation " + Wishes.LOAD + " names it");
    }
    List<Trigger> queues = scaler.traits().queues();
    if (queues.size() != 1) {
      throw new Failure(
          "%s needs one queue, and %s names %d of RabbitMQ, Kafka, NATS or Redis, so nothing changes: name it in %s"
              .formatted(Wishes.MAX_WAIT, scaler, queues.size(), Wishes.LOAD));
    }
    return new ChosenLoad(
        queues.get(0).load(),
        queues.get(0).matchers(),
        "it is the queue in the trigger of " + scaler);
  }

  private String maxWait() {
    if (!wishes.maxWait().matches("(\\d{1,6}[smh]){1,3}")) {
      throw unreadable(Wishes.MAX_WAIT, wishes.maxWait(), "a duration such as 90s or 2m");
    }
    return wishes.maxWait();
  }

  private String typedLoad() {
    if (!wishes.load().matches("cpu|[a-z0-9_-]+:.+")) {
      throw unreadable(Wishes.LOAD, wishes.load(), "cpu, or to SOURCE:NAME such as istio:shop");
    }
    return wishes.load();
  }

  private double serviceLevel(String load) {
    String text = wishes.serviceLevel();
    if (text.isEmpty()) {
      return load.matches(OF_A_MODEL) ? MODEL_SERVICE_LEVEL : DEFAULT_SERVICE_LEVEL;
    }
    double level = text.matches("\\d{1,2}(\\.\\d+)?") ? Double.parseDouble(text) : 0;
    if (level < 1 || level > HIGHEST_SERVICE_LEVEL) {
      throw unreadable(Wishes.SERVICE_LEVEL, text, "a percentage from 1 to 99.999, such as 99.9");
    }
    return level;
  }

  /** The optimizer checks the values, and no count changes while it refuses one. */
  private Json withPauses(Json load) {
    Json paused = load;
    for (Map.Entry<String, String> pause : wishes.pauses().entrySet()) {
      String key =
          pause.getKey().equals(Wishes.PAUSE_SCALE_UP) ? "pause_scale_up" : "pause_scale_down";
      paused = paused.with("parameters/" + key, pause.getValue());
    }
    return paused;
  }

  private Json withCpuTarget(Json load) {
    return scaler.metrics().stream()
        .filter(any -> !load.has("maxWait") && !load.text("name").matches(WITHOUT_CPU))
        .filter(metric -> metric.unit() == HpaMetric.Unit.PERCENT_OF_THE_CPU_REQUEST)
        .filter(metric -> metric.name().equals("cpu"))
        .findFirst()
        .map(cpu -> load.with("parameters/target_cpu_utilization", (long) cpu.target()))
        .orElse(load);
  }
}
