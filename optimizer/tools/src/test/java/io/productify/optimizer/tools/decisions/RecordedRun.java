package io.productify.optimizer.tools.decisions;

import io.productify.optimizer.adapters.recording.FlightRecorder;
import io.productify.optimizer.adapters.recording.RecordingWriter;
import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.FrameTable;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.Retention;
import io.productify.optimizer.adapters.sql.SqlDecisionLog;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.fleet.Workload;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.pipeline.Recorder;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.Timeline;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.CpuProfile;
import io.productify.optimizer.simulation.service.ModelProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import io.productify.optimizer.wiring.EngineWiring;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.function.Function;

/**
 * A simulated service whose optimizer has written its decisions and their inputs into an SQLite
 * file.
 */
public record RecordedRun(Database store, Timeline timeline) {
  private static final Duration LONG = Duration.ofDays(30);

  static Scenario withAnIncident(String kind) {
    Scenario scenario =
        new Scenario()
            .load(second -> 30)
            .limits(2, 20)
            .history("10m")
            .earlierUtilization(0.6)
            .service(new ServiceProfile().cpu(new CpuProfile()))
            .with(
                Fault.SURGE.of(3).at("6m").lasting("5m"),
                Fault.PROMETHEUS_AWAY.of(1).at("14m").lasting("2m"));
    return switch (kind) {
      case "queue" -> scenario.service(new ServiceProfile()).queue("2m");
      case "cpu" -> scenario.byCpu().onKubernetes();
      case "model" ->
          scenario
              .service(new ServiceProfile())
              .model(new ModelProfile())
              .load(second -> 3)
              .startup(60);
      case "hybrid" -> scenario.hybrid();
      case "assist" -> scenario.assisting(0.7);
      case "inside" -> scenario.policy(Parameter.SEES_OVERLOAD, false);
      case "prices" ->
          scenario
              .policy(Parameter.SERVICE_LEVEL, 0.0)
              .policy(Parameter.STARTUP_DELAY, Duration.ofSeconds(90));
      default -> scenario;
    };
  }

  /** Goes on with a run, and records from now on. */
  public static RecordedRun of(Run run, String length, Path folder) {
    Database store =
        new Database("jdbc:sqlite:" + folder.resolve("decisions.db"), Optional.empty());
    try (LogWriter log = writer(store)) {
      Recorder recorder = new FlightRecorder(Set.of(), log::offer);
      run.installation()
          .record((stages, context) ->
              recorder
                  .plan(stages, context)
                  .thenApply(decision -> {
                    log.add(DecisionSummary.of(decision));
                    return decision;
                  }));
      return new RecordedRun(store, run.play(length));
    }
  }

  private static LogWriter writer(Database store) {
    LogWriter log =
        new LogWriter(
            store,
            new LogWriter.Settings(
                100_000, new Retention(LONG, LONG, OptionalInt.empty(), 200), 1, LONG),
            () -> Instant.ofEpochSecond(Scenario.ORIGIN),
            System::nanoTime);
    log.start(fact -> {});
    return log;
  }

  /** Writes a recording; its week has the series of a function, if there is one. */
  public Path write(Path file, boolean anonymous, Optional<Function<TimeGrid, UsageHistory>> week)
      throws IOException {
    RecordingWriter writer =
        new RecordingWriter(
            new SqlDecisionLog(store),
            new FrameTable(store),
            week.map(Series::new),
            EngineWiring::freshForBacktest);
    Instant end = timeline.lastDecision().stamp().now();
    return Files.write(
        file,
        writer.write(writer.find(Optional.empty(), "shop", end).get(0), end, anonymous).bytes());
  }

  private record Series(Function<TimeGrid, UsageHistory> week) implements FleetSource {
    @Override
    public List<FoundLoad> loads(Instant at) {
      return List.of();
    }

    @Override
    public List<Workload> workloads(Instant at) {
      return List.of();
    }

    @Override
    public Workload.Spec spec(Workload workload, Instant at) {
      return Workload.Spec.UNKNOWN;
    }

    @Override
    public UsageHistory history(FoundLoad load, Optional<Workload> workload, TimeGrid grid) {
      return week.apply(grid);
    }
  }
}
