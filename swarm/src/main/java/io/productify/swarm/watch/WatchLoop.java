package io.productify.swarm.watch;

import io.productify.swarm.Failure;
import io.productify.swarm.Log;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.Move;
import io.productify.swarm.execute.Scaler;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Optimizer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * START HERE. One cycle of the daemon: reads the swarm and its metrics, asks the optimizer for each
 * labelled service, and applies the answers. Services run side by side; one that is not done yet
 * misses the next cycle.
 */
public final class WatchLoop {

  private static final int THREADS = 8;

  /** A service that has waited this long beyond its cycle is not judged by its old numbers. */
  private static final Duration QUEUED = Duration.ofSeconds(5);

  private final Setup setup;
  private final Log log;
  private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
  private final Map<String, Watched> watched = new ConcurrentHashMap<>();
  private volatile Signals measured = Signals.NONE;

  /**
   * The parts of a cycle.
   *
   * @param interval time from one cycle to the next
   * @param dryRun whether nothing may be changed or recorded
   */
  public record Setup(
      Docker docker,
      Supplier<Signals> metrics,
      Optimizer optimizer,
      Duration interval,
      boolean dryRun) {}

  private static final class Watched {
    final Scaler scaler;
    CompletableFuture<Void> work = CompletableFuture.allOf();
    volatile Optional<Row> row = Optional.empty();

    Watched(Scaler scaler) {
      this.scaler = scaler;
    }
  }

  public WatchLoop(Setup setup, Log log) {
    this.setup = setup;
    this.log = log;
  }

  /**
   * Runs a cycle, and returns the swarm as it was at its beginning. Fails if Docker cannot be read.
   */
  public Cluster cycle() {
    CompletableFuture<Void> measuring =
        CompletableFuture.runAsync(() -> measured = setup.metrics().get());
    // Noted before the swarm is read, so that no service is judged by a count from before its last
    // scale.
    List<Watched> busy = watched.values().stream().filter(one -> !one.work.isDone()).toList();
    Cluster cluster = setup.docker().cluster();
    measuring.join();
    Instant now = Instant.now();
    List<Service> enabled = cluster.services().stream().filter(this::isEnabled).toList();
    watched.keySet().retainAll(enabled.stream().map(Service::id).collect(Collectors.toSet()));
    List<CompletableFuture<Void>> begun = new ArrayList<>();
    for (Service service : enabled) {
      Watched one =
          watched.computeIfAbsent(
              service.id(),
              id -> new Watched(new Scaler(service, setup.docker(), setup.optimizer(), log)));
      if (!busy.contains(one)) {
        one.work =
            CompletableFuture.runAsync(
                () -> one.row = Optional.of(serve(service, cluster, one.scaler, now)), threads);
        begun.add(one.work);
      }
    }
    CompletableFuture.allOf(begun.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> true)
        .completeOnTimeout(false, setup.interval().toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return cluster;
  }

  private boolean isEnabled(Service service) {
    Labels labels = new Labels(service);
    labels.mistake().ifPresent(mistake -> log.warn("labels of " + service.name(), mistake));
    return labels.enabled();
  }

  private Row serve(Service service, Cluster cluster, Scaler scaler, Instant now) {
    int running = cluster.running(service);
    Map<String, Double> signals = measured.of(service, cluster, now);
    try {
      scaler.verify(service, cluster, now);
      requireScalable(service, cluster, now);
      Optimizer.Decision decision =
          setup
              .optimizer()
              .decide(
                  new Optimizer.Question(
                      service,
                      running,
                      signals,
                      scaler.wasReset(service),
                      setup.interval(),
                      setup.dryRun()));
      if (!setup.dryRun()) {
        scaler.apply(decision, service, running, now);
      }
      log.mended(service.name());
      String waiting =
          cluster.waiting(service).map(reason -> "; a replica finds " + reason).orElse("");
      return new Row(
          service.name(),
          running,
          service.replicas(),
          signals,
          Optional.of(decision),
          decision.reason() + waiting);
    } catch (RuntimeException e) {
      log.warn(service.name(), "not scaled: " + Failure.explain(e));
      return new Row(
          service.name(),
          running,
          service.replicas(),
          signals,
          Optional.empty(),
          Failure.explain(e));
    }
  }

  /**
   * The optimizer is not even asked in these cases, because it would take the passing count for the
   * wanted one.
   */
  private void requireScalable(Service service, Cluster cluster, Instant now) {
    Optional<String> rollout = service.rollout(now);
    if (rollout.isPresent()) {
      String ghost =
          cluster
              .waiting(service)
              .map(
                  reason ->
                      ", and finds "
                          + reason
                          + ": mend it, or run docker service rollback "
                          + service.name())
              .orElse("");
      throw new Failure("active_deployment: its update is in the state " + rollout.get() + ghost);
    }
    if (Move.concerns(service, cluster)) {
      throw new Failure("a drain or rebalance moves its replicas");
    }
    if (service.replicas() == 0) {
      throw new Failure("it was scaled to 0 by hand");
    }
    if (Instant.now().isAfter(now.plus(setup.interval()).plus(QUEUED))) {
      throw new Failure("the optimizer took too long for other services");
    }
  }

  /** Returns the newest row of each labelled service, by name. */
  public List<Row> rows() {
    return watched.values().stream()
        .flatMap(one -> one.row.stream())
        .sorted(Comparator.comparing(Row::service))
        .toList();
  }

  /** Returns the measurements of the newest cycle. */
  public Signals measured() {
    return measured;
  }
}
