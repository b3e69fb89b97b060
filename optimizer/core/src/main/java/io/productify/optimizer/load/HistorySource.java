package io.productify.optimizer.load;

import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/** Port: reads the long history of the request rate. */
public interface HistorySource {

  /**
   * Reads the request rate of the application on {@code grid} without blocking the caller; a window
   * without {@link Series#REQUEST_RATE} means that there is no history.
   *
   * <p>The stage fails with {@link MetricsUnavailableException} when the source cannot be read.
   */
  CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid);

  /** Returns an executor that runs a task when a first plan must go on without its history. */
  default Executor patience() {
    return RefreshingCache.ENDLESS_PATIENCE;
  }
}
