package io.productify.optimizer.app;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.decisions.DecisionLog;
import io.productify.optimizer.decisions.DecisionRecorder;
import io.productify.optimizer.decisions.LogQueue;
import io.productify.optimizer.decisions.StateRecord;
import io.productify.optimizer.decisions.sql.Database;
import io.productify.optimizer.decisions.sql.LogWriter;
import io.productify.optimizer.decisions.sql.SqlDecisionLog;
import io.productify.optimizer.decisions.sql.StoredMemory;
import io.productify.optimizer.decisions.sql.WriterStatus;
import io.productify.optimizer.headroom.HeadroomEstimator;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.LastKnown;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.Committer.DecisionListener;
import io.productify.optimizer.planning.Committer.SharedMemory;
import io.productify.optimizer.planning.Decision.DecisionStamp;
import io.productify.optimizer.planning.PlanningDispatcher;
import io.productify.optimizer.planning.ReactiveMemory;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import org.jboss.logging.Logger;

/** Builds the decision log, and restores from it the state before a restart. */
@ApplicationScoped
class DecisionWiring {

  private static final Logger LOG = Logger.getLogger(DecisionWiring.class);

  private static final int FIRST = 1;
  private static final int LAST = 1_000_000;

  /** Longest delay of a start by a slow or missing database. */
  private static final Duration RESTORE = Duration.ofSeconds(1);

  /** Longest delay of a stop by rows that are not written yet. */
  private static final Duration FLUSH = Duration.ofSeconds(5);

  private final OptimizerConfig config;

  DecisionWiring(OptimizerConfig config) {
    this.config = config;
  }

  /**
   * Returns a source of ids and times for decisions. An id is the time in milliseconds and 64
   * random bits, both in hexadecimal, so ids sort by time and are unique across instances.
   */
  static Supplier<DecisionStamp> stamps(Clock clock) {
    SecureRandom random = new SecureRandom();
    return () -> {
      Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      String id = String.format(Locale.ROOT, "%012x-%016x", now.toEpochMilli(), random.nextLong());
      return new DecisionStamp(id, now);
    };
  }

  /**
   * The parts of the decision log. Both are empty if the log is off.
   *
   * @param writer writes to the database in the background
   * @param recorder passes the decisions to the writer
   */
  record Store(Optional<LogWriter> writer, Optional<DecisionRecorder> recorder) {

    /** Returns the port through which changes of a count are saved. */
    ReactiveMemory.Keeper changes() {
      return writer
          .<ReactiveMemory.Keeper>map(
              log ->
                  (target, change, fired) ->
                      log.remember(new StateRecord.Acted(target, change, fired)))
          .orElse(ReactiveMemory.Keeper.NONE);
    }

    /** Returns the port through which the headroom of the applications is saved. */
    HeadroomEstimator.Keeper headrooms() {
      return writer
          .<HeadroomEstimator.Keeper>map(
              log -> (target, state) -> log.remember(new StateRecord.HeadroomState(target, state)))
          .orElse(HeadroomEstimator.Keeper.NONE);
    }
  }

  @Produces
  @Singleton
  Store store(Clock clock) {
    OptimizerConfig.DecisionKeys keys = config.decisions();
    Optional<Database> database =
        DecisionKeysReader.store(
            keys.url(),
            keys.user(),
            DecisionKeysReader.password(keys.password(), keys.passwordFile()));
    LogWriter.Settings settings =
        new LogWriter.Settings(
            keys.queue(), Duration.ofDays(keys.retentionDays()), config.servingCapacity(), FLUSH);
    Optional<LogWriter> writer =
        database.map(place -> new LogWriter(place, settings, clock, System::nanoTime));
    return new Store(
        writer, writer.map(queue -> new DecisionRecorder(queue, config.servingCapacity())));
  }

  void close(@Disposes Store store) {
    store.writer().ifPresent(LogWriter::close);
  }

  @Produces
  @Singleton
  DecisionLog log(Store store) {
    return store
        .writer()
        .<DecisionLog>map(writer -> new SqlDecisionLog(writer.database()))
        .orElse(DecisionLog.OFF);
  }

  @Produces
  @Singleton
  DecisionLog.OutcomeSink outcomes(Store store) {
    return (id, outcome) -> store.writer().ifPresent(writer -> writer.add(id, outcome));
  }

  @Produces
  @Singleton
  DecisionListener recorder(Store store) {
    return store
        .recorder()
        .<DecisionListener>map(recorder -> recorder)
        .orElseGet(() -> DecisionListener.all(List.of()));
  }

  @Produces
  @Singleton
  LastKnown lastKnown(Store store) {
    return new LastKnown(
        new Allocation(config.fallbackCpuAlloc(), config.fallbackMemAlloc()),
        config.servingCapacity(),
        store.writer().map(DecisionWiring::keeper).orElse(LastKnown.Keeper.NONE));
  }

  private static LastKnown.Keeper keeper(LogQueue log) {
    return new LastKnown.Keeper() {
      @Override
      public void allocation(ScalingTarget target, Allocation allocation) {
        log.remember(
            new StateRecord.ReplicaSize(
                target.group(), target.sizeOwner(), target.task(), allocation));
      }

      @Override
      public void responseTime(String app, double seconds) {
        log.remember(new StateRecord.ResponseTime(app, seconds));
      }

      @Override
      public void latencyLimit(double seconds, ScalingTarget target, double rate) {
        log.remember(new StateRecord.LatencyLimit(seconds, target, rate));
      }
    };
  }

  @Produces
  @Singleton
  HeadroomEstimator headrooms(Store store) {
    return new HeadroomEstimator(config.servingCapacity(), store.headrooms());
  }

  /**
   * Starts to read the saved state while the service starts to listen.
   *
   * @param everything injected so that all else is built first: an invalid key then stops the start
   *     before the database file is created
   */
  void begin(
      @Observes @Priority(FIRST) StartupEvent started,
      PlanningDispatcher everything,
      Store store,
      Restored restored,
      MeterRegistry meters) {
    store
        .writer()
        .ifPresent(
            writer -> {
              show(writer, meters);
              writer.start(restored::take);
            });
  }

  private static void show(LogWriter writer, MeterRegistry meters) {
    WriterStatus status = writer.status();
    FunctionCounter.builder("pfy_decisions_written", status, WriterStatus::written)
        .description("rows written to the decision log")
        .register(meters);
    for (WriterStatus.Drop reason : WriterStatus.Drop.values()) {
      FunctionCounter.builder("pfy_decisions_dropped", status, s -> s.dropped(reason))
          .description("rows lost for the decision log, by reason")
          .tag("reason", reason.label())
          .register(meters);
    }
    Gauge.builder("pfy_decisions_queue_depth", writer, LogWriter::depth)
        .description("rows that wait to be written to the decision log")
        .register(meters);
    Gauge.builder("pfy_decisions_store_up", status, s -> s.isUp() ? 1 : 0)
        .description("whether the last write to the decision log succeeded")
        .register(meters);
  }

  @Produces
  @Singleton
  Restored restored(
      LastKnown lastKnown, Store store, ReactiveMemory changes, HeadroomEstimator headrooms) {
    return new Restored(lastKnown, store.recorder(), changes, headrooms);
  }

  @Produces
  @Singleton
  SharedMemory shared(Store store, Restored restored, Wiring.Threads threads) {
    return store
        .writer()
        .<SharedMemory>map(writer -> new StoredMemory(writer, restored::take, threads.late()))
        .orElse(SharedMemory.NONE);
  }

  void close(@Disposes SharedMemory memory) throws Exception {
    if (memory instanceof AutoCloseable closeable) {
      closeable.close();
    }
  }

  /** Takes over the state that was saved before a restart, or by other instances. */
  record Restored(
      LastKnown lastKnown,
      Optional<DecisionRecorder> recorder,
      ReactiveMemory changes,
      HeadroomEstimator headrooms) {

    void take(StateRecord fact) {
      if (fact instanceof StateRecord.ReplicaSize size) {
        lastKnown.restoreAllocation(size.group(), size.owner(), size.task(), size.allocation());
      } else if (fact instanceof StateRecord.ResponseTime response) {
        lastKnown.restoreResponseTime(response.app(), response.seconds());
      } else if (fact instanceof StateRecord.AskedCount count) {
        recorder.ifPresent(decisions -> decisions.restore(count));
        changes.restore(count.target(), count.count());
      } else if (fact instanceof StateRecord.Acted acted) {
        changes.restore(acted.target(), acted.change(), acted.triggers());
      } else if (fact instanceof StateRecord.HeadroomState headroom) {
        headrooms.restore(headroom.target(), headroom.state());
      } else if (fact instanceof StateRecord.LatencyLimit limit) {
        lastKnown.restoreLatencyLimit(
            limit.latencySeconds(), limit.target(), limit.requestsPerSecond());
      }
    }
  }

  /** Waits a moment, so that the first request finds the restored state. */
  void await(@Observes @Priority(LAST) StartupEvent started, Store store) {
    store
        .writer()
        .filter(writer -> writer.awaitRestored(RESTORE))
        .ifPresent(writer -> LOG.infof("decision log: %s", writer.database().place()));
  }
}
