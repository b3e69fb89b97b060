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
import java.util.function.Function;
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
  private final Map<String, Cache<WatchedWorkload>> versions;
  private final Workloads workloads;
  private final Routing routing;
  private volatile boolean deployed;

  private record Namespace(String name, Wishes wishes) {}

  public WatchedCluster(KubernetesClient client, Log log) {
    Cache.Source source = new Cache.Source(client, log);
    api = new Api(client);
    autoscalers = new Cache<>(source, Autoscaler::of, Autoscaler::target);
    podAutoscalers = new PodAutoscalers(source);
    namespaces =
        new Cache<>(
            source,
            object -> new Namespace(object.text("metadata/name"), Wishes.of(object)),
            Namespace::name);
    nodes = new Cache<>(source, Node::of, Node::name);
    versions =
        Map.of(
            "Deployment",
            versions(source, "apps", "Deployment"),
            "StatefulSet",
            versions(source, "apps", "StatefulSet"),
            Workload.ROLLOUT,
            versions(source, "argoproj.io", Workload.ROLLOUT));
    routing = new Routing(source);
    workloads = new Workloads(api, target -> watched(target).map(WatchedWorkload::version));
  }

  private static Cache<WatchedWorkload> versions(Cache.Source source, String group, String kind) {
    return new Cache<>(
        source, object -> WatchedWorkload.of(group, kind, object), one -> one.target().namespace());
  }

  private Optional<WatchedWorkload> watched(Target target) {
    return Optional.ofNullable(versions.get(target.kind()))
        .flatMap(cache -> cache.find(target.namespace(), target.name()))
        .filter(one -> one.target().equals(target));
  }

  @Override
  public CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed, Consumer<Target> around) {
    List<CompletionStage<Void>> watches = new ArrayList<>();
    watches.add(autoscalers.start(Autoscaler.API_VERSION + "/" + Autoscaler.PLURAL));
    watches.addAll(podAutoscalers.start());
    watches.add(namespaces.startOnceServed("v1/namespaces"));
    watches.add(nodes.start("v1/nodes"));
    versions.forEach((kind, cache) ->
        watches.add(
            kind.equals(Workload.ROLLOUT)
                ? cache.startOnceServed("argoproj.io/v1alpha1/rollouts")
                : cache.start("apps/v1/" + kind.toLowerCase(Locale.ROOT) + "s")));
    watches.addAll(routing.start());
    Reference own = ownDeployment(api);
    deployed = watched(new Target(own.namespace(), "apps", own.kind(), own.name())).isPresent();
    Consumer<Autoscaler> enqueue = resource -> changed.accept(resource.name());
    Consumer<Target> ofTarget =
        one ->
            Stream.of(
                    Stream.of(one),
                    one.canary().stream(),
                    Stream.of(one.primary()).filter(any -> isCanary(one)))
                .flatMap(Function.identity())
                .forEach(around.andThen(target -> autoscalers.indexedBy(target).forEach(enqueue)));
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
    return watched(target).map(WatchedWorkload::wishes).orElse(Wishes.NONE);
  }

  @Override
  public Wishes wishes(String namespace) {
    return namespaces.find("", namespace).map(Namespace::wishes).orElse(Wishes.NONE);
  }

  @Override
  public Optional<String> unread(Target target) {
    return namespaces
        .unread()
        .or(() -> Optional.ofNullable(versions.get(target.kind())).flatMap(Cache::unread))
        .or(() -> podAutoscalers.unread(target));
  }

  @Override
  public List<Node> nodes() {
    return nodes.all();
  }

  @Override
  public Workload workload(Autoscaler resource, Optional<Workload> known) {
    Workload read = workloads.read(resource, known);
    return canaryOf(resource.target())
            .flatMap(this::watched)
            .filter(WatchedWorkload::runs)
            .isPresent()
        ? read.besideACanary()
        : read;
  }

  @Override
  public Links links(Target target) {
    List<WatchedWorkload> all =
        versions.values().stream()
            .flatMap(kind -> kind.indexedBy(target.namespace()).stream())
            .toList();
    return watched(target)
        .map(own -> routing.of(own, canaryOf(target).flatMap(this::watched), all))
        .orElse(Links.NONE);
  }

  @Override
  public void scale(Workload workload, int replicas) {
    workloads.scale(workload, replicas);
  }

  @Override
  public void removeFirst(Target target, Workload workload, List<String> order, int count) {
    new DeletionCosts(api).mark(target, workload, order, count);
  }

  @Override
  public Optional<String> rival(Autoscaler resource) {
    // A paused ScaledObject has no HPA.
    Stream<PodAutoscaler> others =
        resource.assists()
            ? podAutoscalers(resource.target()).stream().skip(1)
            : Stream.concat(
                podAutoscalers.hpasOf(resource.target()).stream(),
                podAutoscalers(resource.target()).stream());
    return others
        .filter(any -> !resource.observes())
        .map(PodAutoscaler::toString)
        .min(Comparator.naturalOrder())
        .or(() ->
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
    PodAutoscalers.patch(api, scaler, scaler.minimum().patch(replicas));
  }

  @Override
  public void restoreMinimum(PodAutoscaler scaler) {
    PodAutoscalers.patch(api, scaler, scaler.minimum().restoration());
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

  static Reference ownDeployment(Api api) {
    String namespace = Objects.requireNonNullElse(api.client().getNamespace(), "default");
    return new Reference("apps/v1", "Deployment", namespace, "productify-controller", "");
  }

  @Override
  public boolean isSwitchedOff() {
    try {
      Json own = api.get(ownDeployment(api).path());
      return own.number("spec/replicas") == 0 || own.has("metadata/deletionTimestamp");
    } catch (ApiFailure refusal) {
      if (!refusal.isNotFound()) {
        throw refusal;
      }
      return deployed;
    }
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
