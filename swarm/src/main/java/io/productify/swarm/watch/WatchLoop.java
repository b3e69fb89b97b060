package io.productify.swarm.watch;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.Move;
import io.productify.swarm.execute.LabelStabilizer;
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

  /** The optimizer's built-in warm-up holds until it has named that of a service. */
  private static final Duration USUAL_WARM_UP = Duration.ofSeconds(60);

  private static final List<String> CONNECTION_LABELS =
      List.of("swarmctl.scale_up_connections", "swarmctl.scale_down_connections");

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
      boolean dryRun,
      Time time) {}

  private static final class Watched {
    final Scaler scaler;
    final LabelStabilizer stabilizer;
    volatile Duration warmUp = USUAL_WARM_UP;
    CompletableFuture<Void> work = CompletableFuture.allOf();
    volatile Optional<Row> row = Optional.empty();

    Watched(Scaler scaler, Log log) {
      this.scaler = scaler;
      this.stabilizer = new LabelStabilizer(log);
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
    Instant now = setup.time().now();
    List<Service> enabled = cluster.services().stream().filter(this::isEnabled).toList();
    watched.keySet().retainAll(enabled.stream().map(Service::id).collect(Collectors.toSet()));
    List<CompletableFuture<Void>> begun = new ArrayList<>();
    for (Service service : enabled) {
      Watched one =
          watched.computeIfAbsent(
              service.id(),
              id -> new Watched(new Scaler(service, setup.docker(), setup.optimizer(), log), log));
      if (!busy.contains(one)) {
        one.work =
            CompletableFuture.runAsync(
                () -> one.row = Optional.of(serve(service, cluster, one, now)), threads);
        begun.add(one.work);
      }
    }
    CompletableFuture.allOf(begun.toArray(CompletableFuture<?>[]::new))
        .thenApply(done -> true)
        .completeOnTimeout(false, setup.interval().toMillis(), TimeUnit.MILLISECONDS)
        .join();
    return cluster;
  }

  /** Returns the labels of a service that the optimizer has refused, each with the cause. */
  public Map<String, String> ignoredLabels(Service service) {
    return setup.optimizer().ignored(service);
  }

  private boolean isEnabled(Service service) {
    Labels labels = new Labels(service);
    labels.mistake().ifPresent(mistake -> log.warn("labels of " + service.name(), mistake));
    return labels.enabled();
  }

  private Row serve(Service service, Cluster cluster, Watched one, Instant now) {
    int running = cluster.running(service);
    // A rate covers the last cycle.
    Duration warmUp = one.warmUp.isZero() ? Duration.ZERO : one.warmUp.plus(setup.interval());
    Map<String, Double> signals = measured.of(service, cluster, now, warmUp);
    try {
      one.scaler.verify(service, cluster, now);
      requireScalable(service, cluster, now);
      boolean reset = one.scaler.wasReset(service);
      Optimizer.Question question =
          new Optimizer.Question(
              measurable(service), cluster, signals, reset, setup.interval(), setup.dryRun());
      Decision decision = stabilized(setup.optimizer().decide(question), question, one, now);
      if (decision.rules().has("warm_up_seconds")) {
        one.warmUp = Duration.ofSeconds(decision.rules().number("warm_up_seconds"));
      }
      if (!setup.dryRun()) {
        one.scaler.apply(decision, service, running, now);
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
      one.stabilizer.unseen(now);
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

  /** A threshold for connections that nothing counts would prevent every scale-down. */
  private Service measurable(Service service) {
    List<String> labels =
        CONNECTION_LABELS.stream().filter(service.spec().texts("Labels")::containsKey).toList();
    if (labels.isEmpty() || !measured.lacksConnections()) {
      return service;
    }
    log.warn(
        service.name() + ": " + String.join(", ", labels),
        "the label is ignored: only Traefik 2 counts the connections of a service");
    return service.withoutLabels(labels);
  }

  /** A count that a deploy has reset comes back at once. */
  private Decision stabilized(
      Decision decision, Optimizer.Question question, Watched one, Instant now) {
    Service service = question.service();
    if (question.countReset()) {
      one.stabilizer.reset();
    }
    Optional<String> hold = one.stabilizer.hold(service, decision.count(), now);
    hold.ifPresent(why -> recordHold(service, question.cluster(), why));
    return hold.map(why -> decision.heldAt(service.replicas(), why)).orElse(decision);
  }

  private void recordHold(Service service, Cluster cluster, String why) {
    if (!setup.dryRun()) {
      setup.optimizer().recordHold(service, cluster.running(service), why);
    }
  }

  private void requireScalable(Service service, Cluster cluster, Instant now) {
    if (setup.time().now().isAfter(now.plus(setup.interval()).plus(QUEUED))) {
      throw new Failure("the optimizer took too long for other services");
    }
    Optional<String> hold = hold(service, cluster, now);
    if (hold.isPresent()) {
      recordHold(service, cluster, hold.get());
      throw new Failure(hold.get());
    }
  }

  /**
   * The optimizer is not even asked in these cases, because it would take the passing count for the
   * wanted one.
   */
  private static Optional<String> hold(Service service, Cluster cluster, Instant now) {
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
      return Optional.of("active_deployment: its update is in the state " + rollout.get() + ghost);
    }
    if (Move.concerns(service, cluster)) {
      return Optional.of("a drain or rebalance moves its replicas");
    }
    return Optional.of("it was scaled to 0 by hand")
        .filter(why -> service.replicas() == 0 && !new Labels(service).followsNodes());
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
