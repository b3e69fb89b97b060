package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.control.Stabilizer;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Keeps a {@link Reconciler} for each resource, and runs it after changes and when it asks to. */
public final class Controller {

  private static final int THREADS = 8;
  private static final Duration STOP_LIMIT = FixedTimeout.ofSeconds(6);

  private final Setup setup;
  private final Counters counters = new Counters();
  private final Map<Autoscaler.Name, Reconciler> reconcilers = new ConcurrentHashMap<>();
  private final WorkQueue<Autoscaler.Name> queue = new WorkQueue<>(THREADS, this::reconcile);

  /**
   * The parts that all reconcilers share.
   *
   * @param stabilization that of a share of the nodes, unless its resource has its own
   */
  public record Setup(
      Cluster cluster,
      Planner planner,
      Stabilizer.Stabilization stabilization,
      InstantSource clock,
      Log log) {}

  public Controller(Setup setup) {
    this.setup = setup;
  }

  /** Begins to reconcile. The result completes if the cluster can no longer be watched. */
  public CompletableFuture<?> start() {
    return setup.cluster().watch(queue::add);
  }

  /** Returns when no reconciler runs any more. */
  public void stop() throws InterruptedException {
    queue.stop(STOP_LIMIT);
  }

  /**
   * Says in each status that nothing reconciles it, as far as the time allows. The next leader
   * undoes that.
   */
  public void reportStop() throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    reconcilers.forEach(
        (name, reconciler) ->
            threads.execute(
                () -> setup.cluster().autoscaler(name).ifPresent(reconciler::reportStop)));
    threads.shutdown();
    threads.awaitTermination(STOP_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    threads.shutdownNow();
  }

  private Optional<Duration> reconcile(Autoscaler.Name name) {
    Optional<Autoscaler> resource = setup.cluster().autoscaler(name);
    if (resource.isEmpty()) {
      reconcilers.remove(name);
      return Optional.empty();
    }
    counters.reconciles().increment();
    try {
      Duration wait = reconciler(resource.get()).reconcile(resource.get());
      setup.log().mended(name.toString());
      return Optional.of(wait);
    } catch (RuntimeException e) {
      counters.errors().increment();
      setup.log().warn(name.toString(), "not reconciled: " + Failure.explain(e));
      return Optional.of(setup.planner().interval());
    }
  }

  private Reconciler reconciler(Autoscaler resource) {
    Reconciler reconciler = reconcilers.get(resource.name());
    if (reconciler == null || !reconciler.isFor(resource)) {
      reconciler = new Reconciler(resource, setup, counters);
      reconcilers.put(resource.name(), reconciler);
    }
    return reconciler;
  }

  /** Returns the metrics in Prometheus' text format. */
  public String metrics() {
    long ready = reconcilers.values().stream().filter(Reconciler::isReady).count();
    return counters.text(ready, reconcilers.size() - ready);
  }
}
