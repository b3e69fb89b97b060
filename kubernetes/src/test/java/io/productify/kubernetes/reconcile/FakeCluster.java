package io.productify.kubernetes.reconcile;

import io.productify.client.Json;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Node;
import io.productify.kubernetes.cluster.Obstacle;
import io.productify.kubernetes.cluster.Workload;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** One workload in memory, whose pods are ready at once, with the status of its resource. */
final class FakeCluster implements Cluster {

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

  @Override
  public CompletableFuture<?> watch(Consumer<Autoscaler.Name> changed) {
    return new CompletableFuture<>();
  }

  @Override
  public Optional<Autoscaler> autoscaler(Autoscaler.Name name) {
    return Optional.empty();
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
        new Workload.Size(1, 0));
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
    status = written;
    statusWrites++;
  }

  @Override
  public void record(Autoscaler resource, Event event, Instant now) {
    events.add(event.reason() + " " + event.message());
  }
}
