package io.productify.optimizer.app;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.adapters.recording.FlightRecorder;
import io.productify.optimizer.adapters.recording.FrameStore;
import io.productify.optimizer.adapters.recording.RecordingWriter;
import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.FrameTable;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.Retention;
import io.productify.optimizer.adapters.sql.SqlDecisionLog;
import io.productify.optimizer.adapters.sql.SqlStateStore;
import io.productify.optimizer.adapters.sql.StoreSize;
import io.productify.optimizer.adapters.sql.WriterStatus;
import io.productify.optimizer.api.console.Evidence;
import io.productify.optimizer.pipeline.DecisionListener;
import io.productify.optimizer.pipeline.PlanningDispatcher;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.state.ApplicationRegistry;
import io.productify.optimizer.state.StateStore;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.view.decisions.DecisionLog;
import io.productify.optimizer.view.decisions.DecisionRecorder;
import io.productify.optimizer.wiring.DecisionKeysReader;
import io.productify.optimizer.wiring.EngineWiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.productify.timeout.FixedTimeout;
import io.quarkus.runtime.ShutdownEvent;
import io.quarkus.runtime.StartupEvent;
import jakarta.annotation.Priority;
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
import java.util.Set;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jboss.logging.Logger;

/** Builds the decision log, and restores from it the state before a restart. */
@Singleton
record DecisionBeans(OptimizerConfig config) {

  private static final Logger LOG = Logger.getLogger(DecisionBeans.class);

  private static final int FIRST = 1;
  static final int LAST = 1_000_000;

  /** Longest delay of a stop by rows that are not written yet. */
  private static final Duration FLUSH = FixedTimeout.ofSeconds(5);

  /**
   * Returns a source of ids and times for decisions. An id is the time in milliseconds and 64
   * random bits, both in hexadecimal, so ids sort by time and are unique across instances.
   */
  @Produces
  @Singleton
  Supplier<DecisionStamp> stamps(Clock clock) {
    SecureRandom random = new SecureRandom();
    return () -> {
      Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
      String id = String.format(Locale.ROOT, "%012x-%016x", now.toEpochMilli(), random.nextLong());
      return new DecisionStamp(id, now);
    };
  }

  /** Returns the writer of the decision log; empty if the log is off. */
  @Produces
  @Singleton
  Optional<LogWriter> store(Scheduler scheduler) {
    OptimizerConfig.DecisionKeys keys = config.decisions();
    Optional<Database> database =
        DecisionKeysReader.store(
            keys.url(),
            keys.user(),
            DecisionKeysReader.password(keys.password(), keys.passwordFile()));
    LogWriter.Settings settings =
        new LogWriter.Settings(
            keys.queue(),
            new Retention(
                Duration.ofDays(keys.retentionDays()),
                Duration.ofDays(keys.stateRetentionDays()),
                keys.maxMegabytes(),
                config.recording().maxMegabytes()),
            config.servingCapacity(),
            FLUSH);
    return database.map(place -> new LogWriter(place, settings, scheduler, scheduler::nanoTime));
  }

  void close(@Disposes Optional<LogWriter> store) {
    store.ifPresent(LogWriter::close);
  }

  @Produces
  @Singleton
  DecisionLog log(Optional<LogWriter> store) {
    return store
        .<DecisionLog>map(writer -> new SqlDecisionLog(writer.database()))
        .orElse(DecisionLog.OFF);
  }

  @Produces
  @Singleton
  Recorder inputs(Optional<LogWriter> store) {
    Set<String> names = config.recording().applications().orElse(Set.of());
    return store
        .filter(any -> config.recording().maxMegabytes() > 0)
        .<Recorder>map(writer -> new FlightRecorder(names, writer::offer))
        .orElse(Recorder.NONE);
  }

  @Produces
  @Singleton
  RecordingWriter recordings(Optional<LogWriter> store, DecisionLog log, Evidence evidence) {
    return new RecordingWriter(
        log,
        store.<FrameStore>map(writer -> new FrameTable(writer.database())).orElse(FrameStore.NONE),
        evidence.store(),
        EngineWiring::freshForBacktest);
  }

  @Produces
  @Singleton
  DecisionListener recorder(Optional<LogWriter> store, ApplicationRegistry states) {
    return store
        .<DecisionListener>map(log -> new DecisionRecorder(log, states))
        .orElseGet(() -> DecisionListener.all(List.of()));
  }

  @Produces
  @Singleton
  ApplicationRegistry states(StateStore store) {
    return new ApplicationRegistry(config.servingCapacity(), store);
  }

  void save(@Observes ShutdownEvent stopping, ApplicationRegistry states) {
    states.saveAll();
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
      Optional<LogWriter> store,
      ApplicationRegistry states,
      MeterRegistry meters,
      Clock clock) {
    store.ifPresent(writer -> {
      show(writer, meters);
      writer.whenEmpty(() -> states.saveAgain(clock.instant()));
      writer.start(states::restore);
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
    for (WriterStatus.Eviction kind : WriterStatus.Eviction.values()) {
      FunctionCounter.builder("pfy_decisions_evicted", status, s -> s.evicted(kind))
          .description("rows deleted before their time to keep the size limit, by kind")
          .tag("kind", kind.label())
          .register(meters);
    }
    Gauge.builder(
            "pfy_decisions_store_bytes",
            status,
            s -> bytes(s, size -> size.bytes() + size.logBytes()))
        .description("size of the database and its write-ahead log, without free pages")
        .register(meters);
    Gauge.builder("pfy_decisions_store_limit_bytes", status, s -> bytes(s, StoreSize::limitBytes))
        .description("size above which rows are deleted before their time")
        .register(meters);
    Gauge.builder("pfy_decisions_queue_depth", writer, LogWriter::depth)
        .description("rows that wait to be written to the decision log")
        .register(meters);
    Gauge.builder("pfy_decisions_store_up", status, s -> s.isUp() ? 1 : 0)
        .description("whether the last write to the decision log succeeded")
        .register(meters);
  }

  /** Returns NaN for a size that is not measured yet, and for a missing limit. */
  private static double bytes(WriterStatus status, ToLongFunction<StoreSize> figure) {
    return status.size().stream()
        .mapToLong(figure)
        .filter(bytes -> bytes < Long.MAX_VALUE)
        .asDoubleStream()
        .findFirst()
        .orElse(Double.NaN);
  }

  @Produces
  @Singleton
  StateStore stateStore(
      Optional<LogWriter> store, PlanningBeans.Threads threads, Scheduler scheduler) {
    return store
        .<StateStore>map(writer ->
            new SqlStateStore(writer, threads.late(), config.requestTimeoutMs(), scheduler))
        .orElse(StateStore.NONE);
  }

  void close(@Disposes StateStore store) throws Exception {
    if (store instanceof AutoCloseable closeable) {
      closeable.close();
    }
  }

  /**
   * Waits at most as long as a request may take, so that the first request finds the restored
   * state.
   */
  void await(@Observes @Priority(LAST) StartupEvent started, Optional<LogWriter> store) {
    store
        .filter(writer -> writer.awaitRestored(Duration.ofMillis(config.requestTimeoutMs())))
        .ifPresent(writer -> LOG.infof("decision log: %s", writer.database().place()));
  }
}
