package io.productify.optimizer.forecast.fit;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.trees.TreeModel;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * Keeps the boosted trees of each application, and has a runner fit new ones. A fit reads weeks of
 * load at the step of the window, and drops them afterwards. Thread-safe.
 */
public final class TreeCache {

  /** Default length of the history: a week in steps of 15 seconds, or four weeks in minutes. */
  public static final int DEFAULT_POINTS = 40_320;

  /** Leaves a third of a model's lifetime for the next fit. */
  static final int REFIT_SECONDS = TreeModel.LIFETIME_SECONDS * 2 / 3;

  static final int RETRY_SECONDS = 900;

  private static final int MAX_POINTS = 200_000;
  private static final int LONGEST_SECONDS = 56 * LocalCalendar.DAY_SECONDS;
  private static final int SHORTEST_SECONDS = 36 * 3600;

  /** Prometheus answers at most 11,000 points. */
  private static final int POINTS_OF_A_QUERY = 10_080;

  private final HistorySource source;
  private final int points;
  private final Runner runner;

  /** By application. */
  private final Map<String, Slot> slots;

  /** Port: runs fits in the background. A fit waits until its load is read. */
  public interface Runner {
    void run(
        Supplier<CompletableFuture<LoadWindow>> read, Consumer<CompletableFuture<LoadWindow>> fit);

    /** Returns a runner whose threads wait for the load. */
    static Runner on(Executor executor) {
      return (read, fit) -> executor.execute(() -> fit.accept(read.get()));
    }
  }

  /** The part of a task that a fit needs; a waiting fit holds no load. */
  private record Order(ScalingTarget target, TimeGrid window, LocalCalendar calendar) {}

  /** The trees of one application; guarded by the cache. */
  private static final class Slot {
    private Order newest;
    private Optional<TreeModel> model = Optional.empty();
    private boolean waiting;
    private long triedEpochSecond;
    private int pauseSeconds;

    Slot(Order first) {
      this.newest = first;
    }
  }

  /**
   * @param points most points of history that a fit reads; 0 for no trees
   * @param runner runs the fits
   * @param capacity applications at most, at least 1
   */
  public TreeCache(HistorySource source, int points, Runner runner, int capacity) {
    if (points < 0 || points > MAX_POINTS) {
      throw new IllegalArgumentException(
          "optimizer.tree-history-points must be 0 to " + MAX_POINTS + ", was " + points);
    }
    this.source = source;
    this.points = points;
    this.runner = runner;
    this.slots = BoundedMap.leastRecentlyUsed(capacity);
  }

  /** Returns the trees for a task if there are any, and orders new ones when they are due. */
  public Optional<TreeModel> treesFor(ForecastTask task) {
    TimeGrid window = task.load().grid();
    LoadHistory known = task.past().history();
    if ((long) points * window.stepSeconds() < SHORTEST_SECONDS
        || window.stepSeconds() > TreeModel.LONGEST_STEP_SECONDS
        || (long) known.length() * known.stepSeconds() < SHORTEST_SECONDS) {
      return Optional.empty();
    }
    Slot slot = slotFor(new Order(task.target(), window, task.past().calendar()));
    if (startsWaiting(slot)) {
      try {
        runner.run(() -> read(newest(slot)), load -> fit(slot, load));
      } catch (RejectedExecutionException full) {
        keep(slot, Optional.empty(), RETRY_SECONDS);
      }
    }
    synchronized (this) {
      return slot.model.filter(model -> model.fits(window));
    }
  }

  private synchronized Slot slotFor(Order order) {
    Slot slot = slots.computeIfAbsent(order.target().app(), absent -> new Slot(order));
    slot.newest = order;
    return slot;
  }

  private synchronized boolean startsWaiting(Slot slot) {
    long age = slot.newest.window().endEpochSecond() - slot.triedEpochSecond;
    // A fit in the future means that the clock was set back.
    boolean starts = !slot.waiting && (age >= slot.pauseSeconds || age < -RETRY_SECONDS);
    slot.waiting |= starts;
    return starts;
  }

  private synchronized Order newest(Slot slot) {
    return slot.newest;
  }

  private void fit(Slot slot, CompletableFuture<LoadWindow> load) {
    Order order = newest(slot);
    Optional<TreeModel> model = Optional.empty();
    int pauseSeconds = REFIT_SECONDS;
    try {
      model = TreeModel.fit(load.join(), order.calendar(), order.window().length());
    } catch (CompletionException unreadable) {
      // The source has reported its failure.
      pauseSeconds = RETRY_SECONDS;
    } finally {
      keep(slot, model, pauseSeconds);
    }
  }

  private synchronized void keep(Slot slot, Optional<TreeModel> model, int pauseSeconds) {
    slot.model = model.or(() -> slot.model);
    slot.waiting = false;
    slot.triedEpochSecond = slot.newest.window().endEpochSecond();
    slot.pauseSeconds = pauseSeconds;
  }

  /** Reads the load up to the end of the window, without the calendar's events. */
  private CompletableFuture<LoadWindow> read(Order order) {
    TimeGrid window = order.window();

    TimeGrid grid =
        window.part(
            window.length() - Math.min(points, LONGEST_SECONDS / window.stepSeconds()),
            window.length());
    double[] rates = grid.missing();
    CompletableFuture<Void> parts = CompletableFuture.completedFuture(null);
    for (int first = 0; first < rates.length; first += POINTS_OF_A_QUERY) {
      TimeGrid part = grid.part(first, Math.min(first + POINTS_OF_A_QUERY, rates.length));
      int at = first;
      parts =
          parts
              .thenCompose(done -> source.history(order.target(), part))
              .thenAccept(read ->
                  read.column(Series.REQUEST_RATE)
                      .ifPresent(column -> System.arraycopy(column, 0, rates, at, part.length())));
    }
    return parts.thenApply(done ->
        new LoadWindow(grid, new EventScaling(order.calendar()).usual(grid, rates))
            .fromFirstSample());
  }
}
