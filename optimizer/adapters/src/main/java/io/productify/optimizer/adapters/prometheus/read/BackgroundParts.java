package io.productify.optimizer.adapters.prometheus.read;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.OnceLog;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;

/** Reads the older points of a load in the background: in parts, the newest first. */
final class BackgroundParts {

  private static final int PART_POINTS = 240;

  private final BackgroundClient background;
  private final WindowCache windows;
  private final Duration patience;
  private final OnceLog log = new OnceLog(BackgroundParts.class);

  /**
   * @param windows knows the loads that are being read so
   */
  BackgroundParts(BackgroundClient background, WindowCache windows, Duration patience) {
    this.background = background;
    this.windows = windows;
    this.patience = patience;
  }

  /** Starts to read, unless the load is being read so already. */
  void start(Load load, TimeGrid older, BiFunction<QueryApi, TimeGrid, Uni<?>> readPart) {
    var _ = read(load, older, PART_POINTS, readPart);
  }

  /**
   * Does the same, and waits for the end with patience, unless other reads are waiting. Never
   * fails.
   *
   * @param points the most in a part
   */
  Uni<Void> await(
      Load load, TimeGrid older, int points, BiFunction<QueryApi, TimeGrid, Uni<?>> readPart) {
    boolean waits = !background.hasBacklog();
    CompletableFuture<Void> started = read(load, older, Math.min(PART_POINTS, points), readPart);
    return waits ? background.awaited(started, patience) : Uni.createFrom().voidItem();
  }

  private CompletableFuture<Void> read(
      Load load, TimeGrid older, int points, BiFunction<QueryApi, TimeGrid, Uni<?>> readPart) {
    if (!windows.startsFilling(load.key())) {
      return CompletableFuture.completedFuture(null);
    }
    return background
        .run((slow, dialect) -> {
          Uni<Void> parts = Uni.createFrom().voidItem();
          for (int end = older.length(); end > 0; end -= points) {
            TimeGrid part = older.part(Math.max(0, end - points), end);
            parts = parts.call(() -> readPart.apply(slow, part));
          }
          return parts;
        })
        .eventually(() -> windows.endFilling(load.key()))
        .onFailure()
        .invoke(failure ->
            log.warn("The older load cannot be read, plans use the newest minutes", failure))
        .subscribeAsCompletionStage();
  }
}
