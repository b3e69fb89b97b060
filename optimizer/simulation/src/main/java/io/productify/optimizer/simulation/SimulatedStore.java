package io.productify.optimizer.simulation;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.state.StateRecord;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.time.Scheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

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

  public SimulatedStore(Events events, Scheduler scheduler) {
    this.events = events;
    this.scheduler = scheduler;
  }

  /** Returns the stored document of an application; version 0 without a text if there is none. */
  public StateRecord.Document document(ScalingTarget target) {
    StateRecord.Document none = new StateRecord.Document(target, 0, 0, "");
    Row row = rows.get(none.key());
    return row == null ? none : (StateRecord.Document) row.record();
  }

  /** Changes the text of a document, as a further instance would. */
  public void edit(ScalingTarget target, UnaryOperator<String> change) {
    StateRecord.Document read = document(target);
    put(
        new Row(
            new StateRecord.Document(target, read.version(), 0, change.apply(read.text())),
            scheduler.instant(),
            this));
  }

  /** Returns the connection of a new instance. */
  public Connection connect() {
    return new Connection();
  }

  /** Follows the rules of the SQL store, against which a test holds it. */
  private void put(Row row) {
    Row old = rows.get(row.record().key());
    if (row.record() instanceof StateRecord.Document next) {
      StateRecord.Document stored = document(next.target());
      boolean own =
          old != null && old.writer().equals(row.writer()) && stored.author() == next.author();
      if (own || stored.version() <= next.version()) {
        long version = Math.max(stored.version(), next.version()) + 1;
        rows.put(
            next.key(),
            new Row(
                new StateRecord.Document(next.target(), version, next.author(), next.text()),
                row.since(),
                row.writer()));
      }
    } else if (old == null || !row.since().isBefore(old.since())) {
      rows.put(row.record().key(), row);
    }
  }

  private boolean isAway() {
    return events.has(Fault.STORE_AWAY, scheduler.instant().getEpochSecond());
  }

  /** The connection of one instance. */
  public final class Connection implements StateStore {

    private final Map<Object, Row> waiting = new LinkedHashMap<>();

    @Override
    public void save(StateRecord record, Instant since) {
      if (waiting.isEmpty()) {
        scheduler.schedule(BATCH, this::write);
      }
      waiting.put(record.key(), new Row(record, since, this));
    }

    /** Writes the records that wait, or tries again later. */
    public void write() {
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
            .filter(row ->
                row.record() instanceof StateRecord.Document
                    || !waiting.containsKey(row.record().key()))
            .map(Row::record)
            .forEach(restore);
      }
      return CompletableFuture.completedStage(!isAway());
    }
  }
}
