package io.productify.kubernetes.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.productify.client.Json;
import io.productify.client.Log;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The cluster behind informers, which keep the objects that the controller watches. */
public final class WatchedCluster implements Cluster {

  /** The API server refuses a longer message of an event. */
  private static final int MAX_MESSAGE_LENGTH = 1000;

  private static final String VERSION = "/metadata/resourceVersion";

  private final Api api;
  private final Cache<Autoscaler> autoscalers;
  private final PodAutoscalers podAutoscalers;
  private final Cache<Namespace> namespaces;
  private final Cache<Node> nodes;
  private final Map<String, Cache<Version>> versions;
  private final Workloads workloads;

  private record Namespace(String name, Wishes wishes) {}

  private record Version(Target target, String version, Wishes wishes) {}

  public WatchedCluster(KubernetesClient client) {
    api = new Api(client);
    autoscalers = new Cache<>(client, Autoscaler::of, Autoscaler::target);
    podAutoscalers = new PodAutoscalers(api);
    namespaces =
        new Cache<>(
            client,
            object -> new Namespace(object.text("metadata/name"), Wishes.of(object)),
            Namespace::name);
    nodes = new Cache<>(client, Node::of, Node::name);
    versions =
        Map.of(
            "Deployment",
            versions(client, "Deployment"),
            "StatefulSet",
            versions(client, "StatefulSet"));
    workloads = new Workloads(api, target -> watched(target).map(Version::version));
  }

  private static Cache<Version> versions(KubernetesClient client, String kind) {
    return new Cache<>(
        client,
        object ->
            new Version(
                new Target(
                    object.text("metadata/namespace"), "apps", kind, object.text("metadata/name")),
                object.text("metadata/resourceVersion"),
                Wishes.of(object)),
        Version::target);
  }

  private Optional<Version> watched(Target target) {
    return Optional.ofNullable(versions.get(target.kind()))
        .flatMap(cache -> cache.indexedBy(target).stream().findAny());
  }

  @Override
  public CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed, Consumer<Target> around) {
    List<CompletionStage<Void>> watches = new ArrayList<>();
    watches.add(autoscalers.start(Autoscaler.API_VERSION + "/" + Autoscaler.PLURAL));
    watches.addAll(podAutoscalers.start());
    watches.add(namespaces.startOnceServed("v1/namespaces"));
    watches.add(nodes.start("v1/nodes"));
    versions.forEach(
        (kind, cache) ->
            watches.add(cache.start("apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s")));
    Consumer<Autoscaler> enqueue = resource -> changed.accept(resource.name());
    Consumer<Target> ofTarget =
        around.andThen(target -> autoscalers.indexedBy(target).forEach(enqueue));
    autoscalers.onChange(enqueue.andThen(resource -> ofTarget.accept(resource.target())));
    podAutoscalers.onChange(ofTarget);
    namespaces.onChange(
        one -> targets().stream().filter(in -> in.namespace().equals(one.name())).forEach(around));
    versions.values().forEach(cache -> cache.onChange(one -> ofTarget.accept(one.target())));
    nodes.onChange(
        node -> autoscalers.all().stream().filter(one -> one.selects(node)).forEach(enqueue));
    autoscalers.all().forEach(enqueue);
    targets().forEach(around);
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
  public List<Autoscaler> autoscalers(Target target) {
    return autoscalers.indexedBy(target);
  }

  @Override
  public List<PodAutoscaler> podAutoscalers(Target target) {
    return podAutoscalers.of(target);
  }

  @Override
  public Set<Target> targets() {
    return Stream.concat(
            podAutoscalers.targets(), autoscalers.all().stream().map(Autoscaler::target))
        .collect(Collectors.toSet());
  }

  @Override
  public Wishes wishes(Target target) {
    return watched(target).map(Version::wishes).orElse(Wishes.NONE);
  }

  @Override
  public Wishes wishes(String namespace) {
    return namespaces.find("", namespace).map(Namespace::wishes).orElse(Wishes.NONE);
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
    Stream<PodAutoscaler> others =
        resource.assists()
            ? podAutoscalers(resource.target()).stream().skip(1)
            : podAutoscalers.hpasOf(resource.target()).stream();
    return others
        .filter(any -> !resource.observes())
        .map(PodAutoscaler::toString)
        .min(Comparator.naturalOrder())
        .or(
            () ->
                autoscalers.indexedBy(resource.target()).stream()
                    .min(
                        Comparator.comparing(
                                (Autoscaler one) -> one.author() == Autoscaler.Author.LABEL)
                            .thenComparing(Autoscaler::observes)
                            .thenComparing(Autoscaler::created)
                            .thenComparing(one -> one.name().name()))
                    .filter(oldest -> !oldest.name().equals(resource.name()))
                    .map(oldest -> "ProductifyAutoscaler " + oldest.name().name()));
  }

  @Override
  public void requireRightToPatch(PodAutoscaler scaler) {
    podAutoscalers.requireRightToPatch(scaler);
  }

  @Override
  public void setMinimum(PodAutoscaler scaler, int replicas) {
    podAutoscalers.setMinimum(scaler, replicas);
  }

  @Override
  public void create(Autoscaler.Name name, Json spec) {
    Map<String, String> labels = Map.of(Autoscaler.MANAGED_BY, Managers.OWN);
    api.create(
        name.collection(),
        Json.of(
            Map.of(
                "apiVersion",
                Autoscaler.API_VERSION,
                "kind",
                Autoscaler.KIND,
                "metadata",
                Map.of("name", name.name(), "labels", labels),
                "spec",
                spec.tree())));
  }

  @Override
  public void replaceSpec(Autoscaler resource, Json spec) {
    api.patch(
        resource.name().path(),
        Json.of(
            List.of(
                Map.of("op", "replace", "path", VERSION, "value", unchangedVersion(resource)),
                Map.of("op", "replace", "path", "/spec", "value", spec.tree()))));
  }

  /** The cache has no version of a resource, which each status would change. */
  private String unchangedVersion(Autoscaler resource) {
    Json object = api.get(resource.name().path());
    if (!Autoscaler.of(object).equals(resource)) {
      throw new ApiFailure(409, resource.name() + " has changed");
    }
    return object.text("metadata/resourceVersion");
  }

  @Override
  public void disown(Autoscaler resource) {
    Json withoutLabel = Json.of(Collections.singletonMap(Autoscaler.MANAGED_BY, null));
    api.patch(
        resource.name().path(), Json.of(Map.of()).with("metadata/labels", withoutLabel.tree()));
  }

  @Override
  public void delete(Autoscaler resource) {
    try {
      api.delete(
          resource.name().path(), Json.of(Map.of("resourceVersion", unchangedVersion(resource))));
    } catch (ApiFailure refusal) {
      if (!refusal.isNotFound()) {
        throw refusal;
      }
    }
  }

  @Override
  public boolean isSwitchedOff() {
    String namespace = Objects.requireNonNullElse(api.client().getNamespace(), "default");
    Reference own = new Reference("apps/v1", "Deployment", namespace, "productify-controller", "");
    return api.get(own.path()).number("spec/replicas") == 0;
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
  public void record(Reference about, Event event, Instant now) {
    String time = now.truncatedTo(ChronoUnit.SECONDS).toString();
    String message = Log.plain(event.message());
    api.create(
        "/api/v1/namespaces/" + about.namespace() + "/events",
        Json.of(
            Map.of(
                "metadata",
                Map.of("generateName", "productify-"),
                "involvedObject",
                about,
                "type",
                event.normal() ? "Normal" : "Warning",
                "reason",
                event.reason(),
                "message",
                message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)),
                "source",
                Map.of("component", "productify-controller"),
                "firstTimestamp",
                time,
                "lastTimestamp",
                time,
                "count",
                1)));
  }
}
