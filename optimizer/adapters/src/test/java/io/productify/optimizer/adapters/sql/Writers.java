package io.productify.optimizer.adapters.sql;

import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import java.time.Duration;
import java.time.InstantSource;

/** Creates writers with the system clock, because databases use it, too. */
final class Writers {

  /** With this retention, no row of {@link Decisions} is deleted. */
  static final Duration FOR_EVER = Duration.ofDays(10_000);

  private Writers() {}

  static LogWriter writer(Database place, int queue) {
    return writer(place, new LogWriter.Settings(queue, FOR_EVER, 100, Await.LIMIT));
  }

  static LogWriter writer(Database place, LogWriter.Settings settings) {
    return new LogWriter(place, settings, InstantSource.system(), System::nanoTime);
  }

  static DecisionSummary made(int n) {
    return Decisions.planned(n, 5);
  }

  static int written(Database place) {
    return new SqlDecisionLog(place).find(Decisions.all(100_000)).decisions().size();
  }
}
