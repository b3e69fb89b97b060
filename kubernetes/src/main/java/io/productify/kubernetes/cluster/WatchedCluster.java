package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Json;
import io.productify.client.Log;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** The cluster behind informers, which keep the objects that the controller watches. */
public final class WatchedCluster implements Cluster {

  /** The API server refuses a longer message of an event. */
  private static final int MAX_MESSAGE_LENGTH = 1000;

  private final Api api;
  private final Cache<Autoscaler> autoscalers;
  private final Cache<PodAutoscaler> podAutoscalers;
  private final Cache<Node> nodes;
  private final Map<String, Cache<Version>> versions;
  private final Workloads workloads;

  private record PodAutoscaler(String name, Target target) {}

  private record Version(Target target, String version) {}

  public WatchedCluster(KubernetesClient client) {
    api = new Api(client);
    autoscalers = new Cache<>(client, Autoscaler::of, Autoscaler::target);
    podAutoscalers =
        new Cache<>(
            client,
            object -> new PodAutoscaler(object.text("metadata/name"), Target.of(object)),
            PodAutoscaler::target);
    nodes = new Cache<>(client, Node::of, Node::name);
    versions =
        Map.of(
            "Deployment",
            versions(client, "Deployment"),
            "StatefulSet",
            versions(client, "StatefulSet"));
    workloads = new Workloads(api, this::watchedVersion);
  }

  private static Cache<Version> versions(KubernetesClient client, String kind) {
    return new Cache<>(
        client,
        object ->
            new Version(
                new Target(
                    object.text("metadata/namespace"), "apps", kind, object.text("metadata/name")),
                object.text("metadata/resourceVersion")),
        Version::target);
  }

  private Optional<String> watchedVersion(Target target) {
    return Optional.ofNullable(versions.get(target.kind()))
        .flatMap(cache -> cache.indexedBy(target).stream().findAny())
        .map(Version::version);
  }

  @Override
  public CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed) {
    List<CompletionStage<Void>> watches = new ArrayList<>();
    watches.add(autoscalers.start(Autoscaler.API_VERSION + "/" + Autoscaler.PLURAL));
    watches.add(podAutoscalers.start("autoscaling/v2/horizontalpodautoscalers"));
    watches.add(nodes.start("v1/nodes"));
    versions.forEach(
        (kind, cache) ->
            watches.add(cache.start("apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s")));
    Consumer<Autoscaler> enqueue = resource -> changed.accept(resource.name());
    Consumer<Target> ofTarget = target -> autoscalers.indexedBy(target).forEach(enqueue);
    autoscalers.onChange(enqueue.andThen(resource -> ofTarget.accept(resource.target())));
    podAutoscalers.onChange(other -> ofTarget.accept(other.target()));
    versions.values().forEach(cache -> cache.onChange(one -> ofTarget.accept(one.target())));
    nodes.onChange(
        node -> autoscalers.all().stream().filter(one -> one.selects(node)).forEach(enqueue));
    autoscalers.all().forEach(enqueue);
    return CompletableFuture.anyOf(
        watches.stream()
            .map(CompletionStage::toCompletableFuture)
            .toArray(CompletableFuture<?>[]::new));
  }

  @Override
  public Optional<Autoscaler> autoscaler(Autoscaler.Name name) {
    return autoscalers.find(name.namespace(), name.name());
  }

  @Override
  public List<Node> nodes() {
    return nodes.all();
  }

  @Override
  public Workload workload(Autoscaler resource, Optional<Workload> known) {
    return workloads.read(resource, known);
  }

  @Override
  public void scale(Workload workload, int replicas) {
    workloads.scale(workload, replicas);
  }

  @Override
  public Optional<String> rival(Autoscaler resource) {
    return podAutoscalers.indexedBy(resource.target()).stream()
        .filter(any -> !resource.observes())
        .map(other -> "HorizontalPodAutoscaler " + other.name())
        .min(Comparator.naturalOrder())
        .or(
            () ->
                autoscalers.indexedBy(resource.target()).stream()
                    .min(
                        Comparator.comparing(Autoscaler::observes)
                            .thenComparing(Autoscaler::created)
                            .thenComparing(one -> one.name().name()))
                    .filter(oldest -> !oldest.name().equals(resource.name()))
                    .map(oldest -> "ProductifyAutoscaler " + oldest.name().name()));
  }

  @Override
  public Json status(Autoscaler resource) {
    return api.get(resource.name().path()).at("status");
  }

  @Override
  public void writeStatus(Autoscaler resource, Json status) {
    api.patch(
        resource.name().path() + "/status",
        Json.of(
            List.of(
                Map.of("op", "test", "path", "/metadata/uid", "value", resource.uid()),
                Map.of("op", "add", "path", "/status", "value", status.tree()))));
  }

  @Override
  public void record(Autoscaler resource, Event event, Instant now) {
    Autoscaler.Name name = resource.name();
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    String message = Log.plain(event.message());
    api.create(
        "/api/v1/namespaces/" + name.namespace() + "/events",
        Json.of(
            Map.of(
                "metadata", Map.of("generateName", "productify-"),
                "involvedObject",
                    Map.of(
                        "apiVersion", Autoscaler.API_VERSION,
                        "kind", "ProductifyAutoscaler",
                        "namespace", name.namespace(),
                        "name", name.name(),
                        "uid", resource.uid()),
                "type", event.normal() ? "Normal" : "Warning",
                "reason", event.reason(),
                "message", message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)),
                "source", Map.of("component", "productify-controller"),
                "firstTimestamp", time,
                "lastTimestamp", time,
                "count", 1)));
  }
}
