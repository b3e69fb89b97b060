package io.productify.optimizer.adapters.sql;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.sql.DecisionTable.Row;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.testing.Await;
import io.productify.optimizer.view.decisions.Decisions;
import io.productify.optimizer.view.decisions.LogUnavailableException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** Creates writers with the system clock, because databases use it, too. */
final class Writers {

  /** With this retention, no row of {@link Decisions} is deleted. */
  static final Retention FOR_EVER = keeping(Duration.ofDays(10_000));

  private Writers() {}

  static Retention keeping(Duration age) {
    return new Retention(age, age, OptionalInt.empty(), 200);
  }

  static LogWriter writer(Database place, int queue) {
    return writer(place, new LogWriter.Settings(queue, FOR_EVER, 100, Await.LIMIT));
  }

  static LogWriter writer(Database place, LogWriter.Settings settings) {
    return new LogWriter(place, settings, InstantSource.system(), System::nanoTime);
  }

  static DecisionSummary made(int n) {
    return Decisions.planned(n, 5);
  }

  /** Saves a fact, and adds decisions until the store refuses one. Returns their number. */
  static int fill(Database place, StateRecord fact) {
    int rows = 0;
    try (Store store = new Store(place)) {
      store.write(List.of(), StoreContract.known(System.currentTimeMillis(), fact));
      for (int batch = 100; batch > 0; batch /= 10) {
        try {
          while (true) {
            store.write(
                IntStream.range(rows, rows + batch).mapToObj(n -> Row.of(made(n))).toList(),
                List.of());
            rows += batch;
          }
        } catch (LogUnavailableException e) {
          assertThat(place.isFull(e)).as(e.getMessage()).isTrue();
        }
      }
    }
    return rows;
  }

  static int written(Database place) {
    return new SqlDecisionLog(place).find(Decisions.all(100_000)).decisions().size();
  }
}
