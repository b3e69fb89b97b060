package io.productify.kubernetes.reconcile;

import io.productify.client.Failure;
import io.productify.client.Log;
import io.productify.control.Stabilizer;
import io.productify.kubernetes.cluster.ApiFailure;
import io.productify.kubernetes.cluster.Autoscaler;
import io.productify.kubernetes.cluster.Cluster;
import io.productify.kubernetes.cluster.Restore;
import io.productify.kubernetes.cluster.Target;
import io.productify.timeout.FixedTimeout;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Keeps a {@link Reconciler} for each resource, and runs it after changes and when it asks to. */
public final class Controller {

  private static final int THREADS = 8;
  private static final Duration STOP_LIMIT = FixedTimeout.ofSeconds(6);

  /** With the time for the reconcilers, it ends within the 30 s that a pod gets to stop. */
  private static final Duration FAREWELL_LIMIT = FixedTimeout.ofSeconds(20);

  /** For a failure other than a conflict. */
  private static final int ATTEMPTS = 3;

  private final Setup setup;
  private final Keeper keeper;
  private final WorkQueue<Target> workloads;
  private final Counters counters = new Counters();
  private final Map<Autoscaler.Name, Reconciler> reconcilers = new ConcurrentHashMap<>();

  /** The cause for each resource whose status cannot tell of it. */
  private final Map<Autoscaler.Name, String> failures = new ConcurrentHashMap<>();

  private final WorkQueue<Autoscaler.Name> queue = new WorkQueue<>(THREADS, this::reconcile);

  /**
   * The parts that all reconcilers share.
   *
   * @param stabilization that of a share of the nodes, unless its resource has its own
   * @param readyWithoutPlan whether a missing plan leaves the condition {@code Ready} true
   * @param podDeletionCost whether a scale-down removes the least busy pods
   */
  public record Setup(
      Cluster cluster,
      Planner planner,
      Stabilizer.Stabilization stabilization,
      boolean readyWithoutPlan,
      boolean podDeletionCost,
      InstantSource clock,
      Log log) {}

  public Controller(Setup setup) {
    this.setup = setup;
    this.keeper = new Keeper(setup);
    this.workloads = new WorkQueue<>(THREADS, keeper::keep);
  }

  /** Begins to reconcile. The result completes if the cluster can no longer be watched. */
  public CompletableFuture<?> start() {
    return setup.cluster().watch(queue::add, workloads::add);
  }

  /** Returns when no reconciler runs any more. */
  public void stop() throws InterruptedException {
    workloads.stop(Duration.ZERO);
    queue.stop(STOP_LIMIT);
  }

  /**
   * Says in each status that nothing reconciles it, as far as the time allows. The next leader
   * undoes that. If none will come, the users get their minimums back first.
   */
  public void reportStop() throws InterruptedException {
    ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    Set<Target> targets = setup.cluster().targets();
    if (!targets.isEmpty() && isSwitchedOff()) {
      targets.forEach(target -> threads.execute(() -> giveBack(target)));
    }
    reconcilers.forEach((name, reconciler) ->
        threads.execute(() -> setup.cluster().autoscaler(name).ifPresent(reconciler::reportStop)));
    threads.shutdown();
    threads.awaitTermination(FAREWELL_LIMIT.toMillis(), TimeUnit.MILLISECONDS);
    threads.shutdownNow();
  }

  private boolean isSwitchedOff() {
    try {
      return setup.cluster().isSwitchedOff();
    } catch (Failure unknown) {
      setup
          .log()
          .warn("stop", "raised minimums stay; if no controller follows, run " + Restore.COMMAND);
      return false;
    }
  }

  /**
   * An HPA writes its status often, and the watch may lag behind. So a conflict is tried again
   * until the time to stop is over, which interrupts the thread.
   */
  private void giveBack(Target target) {
    int failures = 0;
    while (failures < ATTEMPTS && !Thread.currentThread().isInterrupted()) {
      try {
        keeper.giveBack(target, false);
        return;
      } catch (Failure e) {
        failures += e instanceof ApiFailure refusal && refusal.isConflict() ? 0 : 1;
        setup
            .log()
            .warn(
                target.namespace() + "/" + target.name(),
                "its minimum is not restored yet, which %s does too: %s"
                    .formatted(Restore.COMMAND, Failure.explain(e)));
        LockSupport.parkNanos(Conflicts.FIRST_WAIT.toNanos());
      }
    }
  }

  Optional<Duration> reconcile(Autoscaler.Name name) {
    Optional<Autoscaler> resource = setup.cluster().autoscaler(name);
    if (resource.isEmpty()) {
      reconcilers.remove(name);
      failures.remove(name);
      return Optional.empty();
    }
    counters.reconciles().increment();
    try {
      Reconciler reconciler = reconciler(resource.get());
      keeper.loadReason(resource.get()).ifPresent(reconciler::explainLoad);
      Duration wait = reconciler.reconcile(resource.get());
      failures.remove(name);
      setup.log().mended(name.toString());
      return Optional.of(wait);
    } catch (RuntimeException e) {
      report(resource.get(), e);
      return Optional.of(setup.planner().interval());
    }
  }

  /** There is no event for a resource that has just gone, or while the API server is silent. */
  private void report(Autoscaler resource, RuntimeException failure) {
    String text = Failure.explain(failure);
    counters.errors().increment();
    setup.log().warn(resource.name().toString(), "not reconciled: " + text);
    boolean reachable =
        failure instanceof ApiFailure refusal
            ? !refusal.isNotFound()
            : !(failure instanceof Failure);
    if (!text.equals(failures.put(resource.name(), text)) && reachable) {
      Reporter.recordEvent(
          setup,
          resource.reference(),
          new Cluster.Event(false, "NotReconciled", "the status is out of date: " + text));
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
    Map<Autoscaler.Name, Boolean> isReady = new HashMap<>();
    reconcilers.forEach((name, reconciler) -> isReady.put(name, reconciler.isReady()));
    failures.keySet().forEach(name -> isReady.put(name, false));
    int ready = Collections.frequency(isReady.values(), true);
    return counters.text(ready, isReady.size() - ready);
  }
}
