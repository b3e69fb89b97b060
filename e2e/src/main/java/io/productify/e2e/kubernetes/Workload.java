package io.productify.e2e.kubernetes;

import io.productify.client.Json;
import io.productify.e2e.process.Await;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Predicate;

/** A workload of the group {@code apps}, and the ProductifyAutoscaler of the same name. */
public record Workload(Api api, String namespace, String kind, String name) {

  /** Without a grace period, a deleted pod needs no kubelet to go. */
  private static final String MANIFEST =
      """
      apiVersion: apps/v1
      kind: %1$s
      metadata: {name: %2$s, namespace: %3$s}
      spec:
        replicas: %4$s
        %6$s
        selector: {matchLabels: {app: %2$s}}
        template:
          metadata: {labels: {app: %2$s}, annotations: {start-seconds: '%5$s'}}
          spec:
            terminationGracePeriodSeconds: 0
            containers: [{name: server, image: server, resources: {requests: {cpu: 100m, memory: 64Mi}}}]
      """;

  String manifest(int replicas, int startSeconds) {
    String parallel = kind.equals("StatefulSet") ? "podManagementPolicy: Parallel" : "";
    return MANIFEST.formatted(kind, name, namespace, replicas, startSeconds, parallel);
  }

  /** Creates the workload, without waiting for its pods. */
  public Workload create(int replicas, int startSeconds) {
    api.create(collection(), manifest(replicas, startSeconds));
    return this;
  }

  /**
   * Creates the resource.
   *
   * @param spec its fields beside the target, in YAML's flow style
   */
  public Workload autoscale(String spec) {
    api.create(
        resources(),
        """
        apiVersion: productify.io/v1alpha1
        kind: ProductifyAutoscaler
        metadata: {name: %2$s}
        spec: {scaleTargetRef: {apiVersion: apps/v1, kind: %1$s, name: %2$s}, %3$s}
        """
            .formatted(kind, name, spec));
    return this;
  }

  private String collection() {
    return "/apis/apps/v1/namespaces/%s/%ss".formatted(namespace, kind.toLowerCase(Locale.ROOT));
  }

  String path() {
    return collection() + "/" + name;
  }

  String resources() {
    return "/apis/productify.io/v1alpha1/namespaces/" + namespace + "/productifyautoscalers";
  }

  String resource() {
    return resources() + "/" + name;
  }

  /** Creates an HPA on an external metric, which is named as the workload. */
  public String addHpa(String limitsAndBehavior, double perPod) {
    String hpas = "/apis/autoscaling/v2/namespaces/" + namespace + "/horizontalpodautoscalers";
    api.create(
        hpas,
        """
        metadata: {name: %2$s}
        spec: {scaleTargetRef: {apiVersion: apps/v1, kind: %1$s, name: %2$s}, %3$s,
          metrics: [{type: External, external: {metric: {name: %2$s}, target: {type: AverageValue, averageValue: '%4$s'}}}]}
        """
            .formatted(kind, name, limitsAndBehavior, perPod));
    return hpas + "/" + name;
  }

  int replicas() {
    return (int) api.get(path()).number("spec/replicas");
  }

  public int ready() {
    return (int) api.get(path()).number("status/readyReplicas");
  }

  /** Sets the count as {@code kubectl scale} does. */
  void scale(int replicas) {
    api.patch(path() + "/scale", "{'spec':{'replicas':" + replicas + "}}");
  }

  public Workload awaitReady(int replicas) {
    await(
        path(),
        object ->
            object.number("spec/replicas") == replicas
                && object.number("status/readyReplicas") == replicas);
    return this;
  }

  /** Waits until a change of the template has begun to replace pods. */
  void awaitNewPod() {
    await(path(), object -> object.number("status/updatedReplicas") == 1);
  }

  /** Waits for a status of the newest spec, and returns it. */
  Json awaitStatus(Predicate<Json> wanted) {
    return await(
            resource(),
            object ->
                object.number("status/observedGeneration") == object.number("metadata/generation")
                    && wanted.test(object.at("status")))
        .at("status");
  }

  /** Waits for a condition with a reason, and returns its message. */
  String awaitCondition(String reason) {
    Function<Json, Optional<Json>> find =
        status ->
            status.list("conditions").stream()
                .filter(one -> one.text("reason").equals(reason))
                .findAny();
    return find.apply(awaitStatus(status -> find.apply(status).isPresent()))
        .orElseThrow()
        .text("message");
  }

  /** Waits for an event of the resource, and returns its type and message. */
  String awaitEvent(String reason) {
    String events =
        "/api/v1/namespaces/%s/events?fieldSelector=involvedObject.name=%s,involvedObject.kind=ProductifyAutoscaler,reason=%s"
            .formatted(namespace, name, reason);
    Json event = await(events, list -> !list.list("items").isEmpty()).list("items").get(0);
    return event.text("type") + " " + event.text("message");
  }

  private Json await(String path, Predicate<Json> wanted) {
    long deadline = System.nanoTime() + Await.LIMIT.toNanos();
    for (Json object = api.get(path); ; object = api.get(path)) {
      if (wanted.test(object)) {
        return object;
      }
      if (System.nanoTime() - deadline > 0) {
        throw new IllegalStateException(
            path + " has stayed " + object.at("status") + " " + object.at("items"));
      }
      LockSupport.parkNanos(Duration.ofMillis(200).toNanos());
    }
  }
}
