package io.productify.optimizer.simulation;

import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * The database that the optimizers share. Each writes to it in batches, and loses its last batch in
 * a crash.
 */
public final class SimulatedStore {

  private static final Duration BATCH = Duration.ofSeconds(5);

  private record Row(StateRecord record, Instant since, Object writer) {}

  private final Map<Object, Row> rows = new LinkedHashMap<>();
  private final Events events;
  private final Scheduler scheduler;

  SimulatedStore(Events events, Scheduler scheduler) {
    this.events = events;
    this.scheduler = scheduler;
  }

  /** Returns all that is stored. */
  public List<StateRecord> records() {
    return rows.values().stream().map(Row::record).toList();
  }

  /** Writes a record as a further instance would. */
  public void put(StateRecord record) {
    put(new Row(record, scheduler.instant(), this));
  }

  private void put(Row row) {
    rows.merge(
        row.record().key(),
        row,
        (stored, next) -> next.since().isBefore(stored.since()) ? stored : next);
  }

  private boolean isAway() {
    return events.has(Fault.STORE_AWAY, scheduler.instant().getEpochSecond());
  }

  /** The connection of one instance. */
  final class Connection implements StateStore {

    private final Map<Object, Row> waiting = new LinkedHashMap<>();

    @Override
    public void save(StateRecord record, Instant since) {
      if (waiting.isEmpty()) {
        scheduler.schedule(BATCH, this::write);
      }
      waiting.put(record.key(), new Row(record, since, this));
    }

    void write() {
      if (!isAway()) {
        waiting.values().forEach(SimulatedStore.this::put);
        waiting.clear();
      } else if (!waiting.isEmpty()) {
        scheduler.schedule(BATCH, this::write);
      }
    }

    /** Drops the records that wait. */
    void close() {
      waiting.clear();
    }

    @Override
    public CompletionStage<Boolean> load(ScalingTarget target, Consumer<StateRecord> restore) {
      if (!isAway()) {
        rows.values().stream()
            .filter(row -> !row.writer().equals(this))
            .map(Row::record)
            .forEach(restore);
      }
      return CompletableFuture.completedStage(!isAway());
    }
  }
}
