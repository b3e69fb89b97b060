package io.productify.swarm.watch;

import io.productify.client.Decision;
import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.control.Result;
import io.productify.control.Workload;
import io.productify.control.Workload.Condition;
import io.productify.swarm.Time;
import io.productify.swarm.docker.Cluster;
import io.productify.swarm.docker.Docker;
import io.productify.swarm.docker.Service;
import io.productify.swarm.drain.DeployRoom;
import io.productify.swarm.drain.Move;
import io.productify.swarm.execute.Scaler;
import io.productify.swarm.execute.ServiceFollower;
import io.productify.swarm.labels.Labels;
import io.productify.swarm.metrics.Signals;
import io.productify.swarm.optimizer.Optimizer;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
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
  private static final Duration QUEUED = FixedTimeout.ofSeconds(5);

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
    final ServiceFollower follower;
    volatile Duration warmUp = USUAL_WARM_UP;
    CompletableFuture<Void> work = CompletableFuture.allOf();
    volatile Optional<Row> row = Optional.empty();

    Watched(Scaler scaler, Log log) {
      this.scaler = scaler;
      this.follower = new ServiceFollower(log);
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
    return run(any -> true);
  }

  /**
   * Runs a cycle for some services, and waits until each has its row, however long the cycle is.
   */
  public void examine(Predicate<Service> wanted) {
    run(wanted);
    watched.values().forEach(one -> one.work.join());
  }

  private Cluster run(Predicate<Service> wanted) {
    CompletableFuture<Void> measuring =
        CompletableFuture.runAsync(() -> measured = setup.metrics().get());
    // Noted before the swarm is read, so that no service is judged by a count from before its last
    // scale.
    List<Watched> busy = watched.values().stream().filter(one -> !one.work.isDone()).toList();
    Cluster cluster = setup.docker().cluster();
    measuring.join();
    Instant now = setup.time().now();
    List<Service> enabled =
        cluster.services().stream().filter(wanted).filter(this::isEnabled).toList();
    forgetAllBut(enabled);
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

  private void forgetAllBut(List<Service> enabled) {
    Set<String> ids = enabled.stream().map(Service::id).collect(Collectors.toSet());
    watched.forEach((id, one) -> {
      if (!ids.contains(id)) {
        one.row.map(Row::service).ifPresent(log::forget);
      }
    });
    watched.keySet().retainAll(ids);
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
    Optimizer.Question question =
        new Optimizer.Question(
            service,
            cluster,
            signals,
            one.scaler.wasReset(service),
            setup.interval(),
            setup.dryRun());
    Scaler.Order order;
    try {
      one.scaler.verify(service, cluster, now);
      order = order(question, one, now);
      apply(order, question, one, now);
    } catch (RuntimeException e) {
      log.warn(service.name(), "not scaled: " + Failure.explain(e));
      order = new Scaler.Order(service.replicas(), Failure.explain(e), Optional.empty());
    }
    String waiting =
        order
            .decision()
            .flatMap(any -> cluster.waiting(service))
            .map("; a replica finds "::concat)
            .orElse("");
    return new Row(
        service.name(),
        running,
        service.replicas(),
        order.count(),
        signals,
        order.decision(),
        order.reason() + waiting);
  }

  private Scaler.Order order(Optimizer.Question question, Watched one, Instant now) {
    Service service = question.service();
    Optional<String> rollout = rollout(service, question.cluster(), now);
    Workload workload =
        Workload.setTo(service.replicas(), question.cluster().running(service))
            .with(Condition.ROLLING_OUT, rollout.isPresent())
            .with(Condition.RESET_BY_DEPLOY, question.countReset())
            .with(Condition.PAUSED, new Labels(service).switchedOff());
    Decision decision;
    try {
      // The optimizer is not even asked, because it would take the passing count for the wanted
      // one.
      if (one.follower.suspension(service, workload).isPresent()) {
        String why = rollout.orElse("it was scaled to 0 by hand");
        recordHold(question, why);
        throw new Failure(why);
      }
      decision = decide(question, now);
    } catch (Failure e) {
      Result result = one.follower.followBlind(service, workload, Failure.explain(e), now);
      if (result.count() == service.replicas()) {
        throw e;
      }
      return new Scaler.Order(result.count(), result.reason(), Optional.empty());
    }
    if (decision.rules().has("warm_up_seconds")) {
      one.warmUp = Duration.ofSeconds(decision.rules().number("warm_up_seconds"));
    }
    Result result = one.follower.follow(service, workload, decision.plan(), now);
    result.stabilized().ifPresent(held -> recordHold(question, held.remark()));
    if (result.count() < service.replicas() && DeployRoom.isHeld(service, now)) {
      String why =
          "prepare-deploy keeps %d replicas for a rolling update".formatted(service.replicas());
      recordHold(question, why);
      return new Scaler.Order(service.replicas(), why, Optional.of(decision));
    }
    if (result.count() < service.replicas() && Move.concerns(service, question.cluster())) {
      throw new Failure("an unfinished drain or rebalance lets the count only rise");
    }
    return new Scaler.Order(result.count(), result.reason(), Optional.of(decision));
  }

  private Decision decide(Optimizer.Question question, Instant now) {
    if (setup.time().now().isAfter(now.plus(setup.interval()).plus(QUEUED))) {
      throw new Failure("the optimizer took too long for other services");
    }
    return setup.optimizer().decide(question.about(measurable(question.service())));
  }

  private void apply(Scaler.Order order, Optimizer.Question question, Watched one, Instant now) {
    Service service = question.service();
    if (!setup.dryRun()) {
      one.scaler.apply(order, service, question.cluster().running(service), now);
      if (order.count() != service.replicas()) {
        one.follower.applied(service, order.count(), now);
      }
    }
    order.decision().ifPresent(any -> log.mended(service.name()));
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

  private void recordHold(Optimizer.Question question, String why) {
    if (!setup.dryRun()) {
      Service service = question.service();
      setup.optimizer().recordHold(service, question.cluster().running(service), why);
    }
  }

  /** Returns what replaces or moves the replicas of a service, if anything does. */
  private static Optional<String> rollout(Service service, Cluster cluster, Instant now) {
    Optional<String> rollout = service.rollout(now);
    if (rollout.isPresent()) {
      String ghost =
          cluster
              .waiting(service)
              .map(reason ->
                  ", and finds "
                      + reason
                      + ": mend it, or run docker service rollback "
                      + service.name())
              .orElse("");
      return Optional.of("active_deployment: its update is in the state " + rollout.get() + ghost);
    }
    return Optional.of("a drain or rebalance moves its replicas")
        .filter(why -> Move.isUnderWay(service, cluster, now));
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
