package io.productify.optimizer.forecast;

import io.productify.optimizer.load.ScalingTarget;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/** Port: the load of the last weeks, as a plan gets it. */
public interface Histories {
  /** Returns the history of the application; the stage never fails. */
  CompletionStage<LoadHistory> history(ScalingTarget target, Instant now);

  /** Returns why no count may fall; empty if one may. */
  Optional<String> doubt(ScalingTarget target);
}
