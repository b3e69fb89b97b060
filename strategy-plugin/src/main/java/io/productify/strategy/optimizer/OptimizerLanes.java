package io.productify.strategy.optimizer;

import io.productify.client.CallFailure.Kind;
import io.productify.strategy.optimizer.PlanReply.Failed;
import io.productify.strategy.policy.StrategyConfig.CheckIdentity;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * The queues of requests, one lane per optimizer address, so that an optimizer that hangs delays
 * only its own checks. A lane has a thread for the blocking part of a request, a limit of requests
 * at a time, and a queue. It exists only while it has requests.
 */
public final class OptimizerLanes {

  /** Most requests at a time to one address. */
  static final int UNDER_WAY_EACH = 32;

  /** Most requests at a time to all addresses. An address without requests may always send one. */
  static final int UNDER_WAY = 256;

  /** Most requests that wait for one address. */
  static final int WAITING_EACH = 5_000;

  /** Most addresses with requests. */
  static final int LANES = 64;

  static final Failed TOO_MANY =
      new Failed(Kind.BUSY, "too many requests to the optimizer are under way");
  static final Failed OVERTAKEN =
      new Failed(Kind.BUSY, "optimizer timed out (busy with other checks)");

  private static final long IDLE_SECONDS = 10;

  private static final ThreadLocal<Boolean> STARTING = ThreadLocal.withInitial(() -> false);

  private final Map<String, Lane> lanes = new LinkedHashMap<>();

  /** Checks whose last request was never sent. Their next one goes before the others. */
  private final Set<CheckIdentity> overtaken = new LinkedHashSet<>();

  // At most one thread per lane, because a lane submits one task at a time.
  private final Executor threads =
      new ThreadPoolExecutor(
          0,
          Integer.MAX_VALUE,
          IDLE_SECONDS,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          Thread.ofPlatform().daemon().name("optimizer-lane").factory());
  private int underWay;

  /**
   * Sends a request as soon as its address has room, or fails after {@code patience}, when its data
   * would be stale. The agent evaluates its policies in the same order each time, so the last ones
   * could wait for ever; a check whose request was not sent therefore goes first the next time.
   *
   * @param exchange sends the request; its argument is the lane's thread, for the blocking part
   */
  CompletableFuture<PlanReply> ask(
      String address,
      CheckIdentity check,
      Duration patience,
      Function<Executor, CompletableFuture<PlanReply>> exchange) {
    Entry entry = new Entry(check, new CompletableFuture<>(), exchange);
    synchronized (this) {
      Lane lane = lanes.get(address);
      int waiting = lane == null ? 0 : lane.waiting.size() + lane.first.size();
      if (waiting >= WAITING_EACH || (lane == null && lanes.size() >= LANES)) {
        return CompletableFuture.completedFuture(TOO_MANY);
      }
      lanes.computeIfAbsent(address, _ -> new Lane()).add(entry, overtaken.remove(check));
    }
    startRequests();
    if (isWaiting(address, entry)) {
      CompletableFuture.delayedExecutor(patience.toNanos(), TimeUnit.NANOSECONDS, Runnable::run)
          .execute(() -> giveUp(address, entry));
    }
    return entry.reply();
  }

  /** Returns the number of addresses with requests. */
  synchronized int size() {
    return lanes.size();
  }

  private synchronized boolean isWaiting(String address, Entry entry) {
    Lane lane = lanes.get(address);
    return lane != null && (lane.waiting.contains(entry) || lane.first.contains(entry));
  }

  private void giveUp(String address, Entry entry) {
    boolean waited;
    synchronized (this) {
      Lane lane = lanes.get(address);
      waited = lane != null && (lane.waiting.remove(entry) || lane.first.remove(entry));
      // The check of a deleted job never comes back.
      if (waited && overtaken.add(entry.check()) && overtaken.size() > WAITING_EACH) {
        overtaken.remove(overtaken.iterator().next());
      }
    }
    if (waited) {
      entry.reply().complete(OVERTAKEN);
      startRequests();
    }
  }

  private void startRequests() {
    if (STARTING.get()) {
      // A caller of this method runs the loop below already and will start them. Nested loops could
      // overflow the stack if many requests end at once.
      return;
    }
    STARTING.set(true);
    try {
      List<Runnable> starts = startable();
      while (!starts.isEmpty()) {
        starts.forEach(Runnable::run);
        starts = startable();
      }
    } finally {
      STARTING.remove();
    }
  }

  private synchronized List<Runnable> startable() {
    List<Runnable> starts = new ArrayList<>();
    for (Lane lane : lanes.values()) {
      while (lane.mayStart()) {
        Entry entry = lane.next();
        starts.add(() -> start(lane, entry));
      }
    }
    lanes.values().removeIf(Lane::isEmpty);
    return starts;
  }

  private void start(Lane lane, Entry entry) {
    var _ =
        CompletableFuture.completedFuture((Executor) lane)
            .thenCompose(entry.exchange())
            .exceptionally(Failed::of)
            .thenAccept(reply -> {
              lane.ended();
              startRequests();
              entry.reply().complete(reply);
            });
  }

  private record Entry(
      CheckIdentity check,
      CompletableFuture<PlanReply> reply,
      Function<Executor, CompletableFuture<PlanReply>> exchange) {}

  /** The requests of one address. The lock of {@code OptimizerLanes} guards its state. */
  private final class Lane implements Executor {
    private final Set<Entry> first = new LinkedHashSet<>();
    private final Set<Entry> waiting = new LinkedHashSet<>();
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private int mine;
    private boolean threadBusy;

    void add(Entry entry, boolean beforeOthers) {
      (beforeOthers ? first : waiting).add(entry);
    }

    boolean mayStart() {
      boolean placeFree = mine < UNDER_WAY_EACH && (mine == 0 || underWay < UNDER_WAY);
      // Limits the tasks that wait for a blocked thread.
      return placeFree && tasks.size() < UNDER_WAY_EACH && !isLineEmpty();
    }

    Entry next() {
      Set<Entry> line = first.isEmpty() ? waiting : first;
      Entry entry = line.iterator().next();
      line.remove(entry);
      mine++;
      underWay++;
      return entry;
    }

    void ended() {
      synchronized (OptimizerLanes.this) {
        mine--;
        underWay--;
      }
    }

    boolean isEmpty() {
      return mine == 0 && isLineEmpty() && !threadBusy;
    }

    private boolean isLineEmpty() {
      return first.isEmpty() && waiting.isEmpty();
    }

    @Override
    public void execute(Runnable task) {
      synchronized (OptimizerLanes.this) {
        tasks.add(task);
        if (threadBusy) {
          return;
        }
        threadBusy = true;
      }
      try {
        threads.execute(this::work);
      } catch (Throwable noThread) {
        synchronized (OptimizerLanes.this) {
          tasks.clear();
          threadBusy = false;
        }
        throw noThread;
      }
    }

    private void work() {
      Optional<Runnable> task = nextTask();
      while (task.isPresent()) {
        task.get().run();
        startRequests();
        task = nextTask();
      }
      startRequests();
    }

    private Optional<Runnable> nextTask() {
      synchronized (OptimizerLanes.this) {
        Optional<Runnable> task = Optional.ofNullable(tasks.poll());
        threadBusy = task.isPresent();
        return task;
      }
    }
  }
}
