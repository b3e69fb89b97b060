package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.client.Log;
import io.productify.client.OptimizerClient;
import io.productify.control.Stabilizer;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Autoscaler.Author;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Links;
import io.productify.kubernetes.cluster.Manifests;
import io.productify.kubernetes.cluster.Minimum;
import io.productify.kubernetes.cluster.Node;
import io.productify.kubernetes.cluster.Obstacle;
import io.productify.kubernetes.cluster.PodAutoscaler;
import io.productify.kubernetes.cluster.Reference;
import io.productify.kubernetes.cluster.Target;
import io.productify.kubernetes.cluster.Wishes;
import io.productify.kubernetes.cluster.Workload;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** One workload in memory, whose pods are ready at once, with the status of its resource. */
final class FakeCluster implements Cluster {

  static final Target TARGET = new Target("prod", "apps", "Deployment", "shop");
  static final Json HPA =
      Json.parse(
          """
          {metadata: {name: shop, namespace: prod, resourceVersion: first},
           spec: {scaleTargetRef: {apiVersion: 'apps/v1', kind: Deployment, name: shop}, minReplicas: 2, maxReplicas: 10,
             metrics: [{type: Resource, resource: {name: cpu, target: {type: Utilization, averageUtilization: 50}}}]},
           status: {currentMetrics: [{type: Resource, resource: {name: cpu, current: {averageUtilization: 50}}}]}}
          """);
  static final Json SCALED_OBJECT =
      Json.parse(
          "{kind: ScaledObject, metadata: {name: shop, namespace: prod, resourceVersion: first}, spec: {scaleTargetRef: {name: shop}}}");

  final List<Autoscaler> resources = new ArrayList<>();
  Optional<Json> scaler = Optional.empty();

  /** The user's own autoscaler, if Flagger has made the other one of it. */
  Optional<Json> ofCanary = Optional.empty();

  Wishes ofNamespace = Wishes.NONE;
  Wishes ofWorkload = Wishes.NONE;
  boolean mayPatch = true;
  boolean switchedOff;
  int conflicts;
  Optional<ApiFailure> refusesMinimum = Optional.empty();
  Optional<ApiFailure> refusesStatus = Optional.empty();

  /** Whether an admission webhook turns each write of the minimum into none. */
  boolean dropsMinimum;

  Optional<String> unread = Optional.empty();
  private int version;

  final List<Integer> scales = new ArrayList<>();
  final List<String> events = new ArrayList<>();
  int replicas = 3;
  boolean rollingOut;
  boolean paused;
  Optional<String> rival = Optional.empty();
  Optional<ApiFailure> refusesScale = Optional.empty();
  Json status = Json.parse("{}");
  int statusWrites;
  Optional<Obstacle> obstacle = Optional.empty();

  static Autoscaler resource(String name, String spec, Map<String, String> pauses, Author author) {
    return new Autoscaler(
        new Autoscaler.Name("prod", name),
        "",
        spec.hashCode(),
        "",
        TARGET,
        Json.parse("{" + spec + "}"),
        pauses,
        author);
  }

  /** Returns the parts of a controller that asks every 15 s. */
  Controller.Setup setup(
      OptimizerClient.Transport optimizer, InstantSource clock, boolean readyWithoutPlan) {
    Log log = new Log(line -> {});
    Stabilizer.Side side = new Stabilizer.Side(10, Duration.ofMinutes(15));
    return new Controller.Setup(
        this,
        new Planner(new OptimizerClient(optimizer), Duration.ofSeconds(15), false, log),
        new Stabilizer.Stabilization(side, side),
        readyWithoutPlan,
        false,
        clock,
        log);
  }

  /** Patches the HPA as its user does. */
  void apply(String patch) {
    store(Manifests.patched(scaler.orElseThrow(), Json.parse(patch)));
  }

  void store(Json object) {
    scaler = Optional.of(object.with("metadata/resourceVersion", "v" + version++));
  }

  Minimum minimum() {
    return Manifests.podAutoscaler(scaler.orElseThrow(), ofCanary.stream().toList()).minimum();
  }

  @Override
  public List<Autoscaler> autoscalers(Target target) {
    return resources.stream().filter(one -> one.target().equals(target)).toList();
  }

  @Override
  public List<PodAutoscaler> podAutoscalers(Target target) {
    return Stream.concat(scaler.stream(), ofCanary.stream())
        .map(object -> Manifests.podAutoscaler(object, ofCanary.stream().toList()))
        .filter(one -> one.target().equals(target))
        .toList();
  }

  @Override
  public Optional<String> unread(Target target) {
    return unread;
  }

  @Override
  public Set<Target> targets() {
    return Set.of(TARGET);
  }

  @Override
  public Wishes wishes(Target target) {
    return ofWorkload;
  }

  @Override
  public Wishes wishes(String namespace) {
    return ofNamespace;
  }

  @Override
  public void requireRightToPatch(PodAutoscaler any) {
    if (!mayPatch) {
      throw new ApiFailure(403, "forbidden");
    }
  }

  @Override
  public void setMinimum(PodAutoscaler read, int count) {
    if (!dropsMinimum) {
      store(Manifests.withMinimum(unchanged(read), read, count));
    }
  }

  private Json unchanged(PodAutoscaler read) {
    if (refusesMinimum.isPresent()) {
      throw refusesMinimum.get();
    }
    Json object = scaler.orElseThrow();
    if (conflicts-- > 0 || !object.text("metadata/resourceVersion").equals(read.version())) {
      throw new ApiFailure(409, "the object has been modified");
    }
    return object;
  }

  @Override
  public void create(Autoscaler.Name name, Json spec) {
    if (autoscaler(name).isPresent()) {
      throw new ApiFailure(
          409, "productifyautoscalers.productify.io \"%s\" already exists".formatted(name.name()));
    }
    Target target =
        new Target(
            "prod", "apps", spec.text("scaleTargetRef/kind"), spec.text("scaleTargetRef/name"));
    resources.add(new Autoscaler(name, "", 1, "", target, spec, Map.of(), Author.LABEL));
  }

  @Override
  public void replaceSpec(Autoscaler resource, Json spec) {
    delete(resource);
    create(resource.name(), spec);
  }

  @Override
  public void disown(Autoscaler resource) {
    delete(resource);
    resources.add(
        new Autoscaler(
            resource.name(), "", 1, "", TARGET, resource.spec(), Map.of(), Author.PERSON));
  }

  @Override
  public void delete(Autoscaler resource) {
    resources.remove(resource);
  }

  @Override
  public boolean isSwitchedOff() {
    return switchedOff;
  }

  @Override
  public CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed, Consumer<Target> around) {
    return new CompletableFuture<>();
  }

  @Override
  public Optional<Autoscaler> autoscaler(Autoscaler.Name name) {
    return resources.stream().filter(one -> one.name().equals(name)).findAny();
  }

  @Override
  public List<Node> nodes() {
    return List.of();
  }

  @Override
  public Optional<String> rival(Autoscaler resource) {
    return rival;
  }

  @Override
  public Workload workload(Autoscaler resource, Optional<Workload> known) {
    return new Workload(
        "",
        "",
        replicas,
        new Workload.Pods(replicas, obstacle, Optional.of(List.of())),
        rollingOut,
        paused,
        new Workload.Size(1, 0, 1));
  }

  @Override
  public void removeFirst(Target target, Workload workload, List<String> order, int count) {
    throw new AssertionError("no deletion cost was asked for");
  }

  @Override
  public void scale(Workload workload, int count) {
    if (refusesScale.isPresent()) {
      throw refusesScale.get();
    }
    scales.add(count);
    replicas = count;
  }

  @Override
  public Json status(Autoscaler resource) {
    return status;
  }

  @Override
  public void writeStatus(Autoscaler resource, Json written) {
    if (refusesStatus.isPresent()) {
      throw refusesStatus.get();
    }
    status = written;
    statusWrites++;
  }

  @Override
  public void record(Reference about, Event event, Instant now) {
    events.add(event.reason() + " " + event.message());
  }

  @Override
  public void restoreMinimum(PodAutoscaler read) {
    store(Manifests.restored(unchanged(read), read));
  }

  @Override
  public Links links(Target target) {
    return Links.NONE;
  }
}
