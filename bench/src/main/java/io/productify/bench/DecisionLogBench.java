package io.productify.bench;

import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.Retention;
import io.productify.optimizer.adapters.sql.WriterStatus;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.PluginSamples;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision.Mode;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.engine.EngineRegistry.EngineRoute;
import io.productify.optimizer.plan.engine.Plan;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanRequest.Check;
import io.productify.optimizer.plan.request.Stage;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;

/**
 * Decisions a second that reach a store: how long the caller is held, what waits at most, and
 * whether every one is there in the end.
 */
public final class DecisionLogBench {

  private static final int PROBLEMS = 64;
  private static final int APPLICATIONS = 500;

  private DecisionLogBench() {}

  /**
   * Prints a line every ten seconds, and the figures at the end.
   *
   * @param arguments the store's URL, decisions a second, seconds, and what may wait
   */
  public static void main(String[] arguments) throws Exception {
    int rate = Integer.parseInt(arguments[1]);
    int seconds = Integer.parseInt(arguments[2]);
    DecisionSummary[] entries = entries();
    Optional<Database.Credentials> login =
        Optional.ofNullable(System.getenv("BENCH_DB_USER"))
            .map(user ->
                new Database.Credentials(
                    user, () -> System.getenv().getOrDefault("BENCH_DB_PASSWORD", "")));
    Database place = new Database(arguments[0], login);
    LogWriter.Settings settings =
        new LogWriter.Settings(
            Integer.parseInt(arguments[3]),
            new Retention(Duration.ofDays(7), Duration.ofDays(400), OptionalInt.empty(), 0),
            1000,
            Duration.ofSeconds(60));
    LogWriter writer = new LogWriter(place, settings, InstantSource.system(), System::nanoTime);
    writer.start(facts -> {});
    double[] micros = new double[rate * seconds];
    int deepest = decide(writer, entries, micros, rate);
    long end = System.nanoTime();
    writer.close();
    System.out.printf(
        "%d decisions added; flushed %.1f s after the last; at most %d waited%n",
        micros.length, (System.nanoTime() - end) / 1e9, deepest);
    for (WriterStatus.Drop why : WriterStatus.Drop.values()) {
      System.out.printf("dropped, %s: %d%n", why.label(), writer.status().dropped(why));
    }
    Arrays.sort(micros);
    System.out.printf(
        Locale.ROOT,
        "the caller was held p50 %.0f, p99 %.0f, max %.0f microseconds%n",
        micros[micros.length / 2],
        micros[micros.length * 99 / 100],
        micros[micros.length - 1]);
    System.out.printf("written: %d; rows in the store:%n", writer.status().written());
    count(place);
  }

  private static int decide(
      LogWriter writer, DecisionSummary[] entries, double[] micros, int rate) {
    long start = System.nanoTime();
    int deepest = 0;
    for (int i = 0; i < micros.length; i++) {
      long due = start + (long) (i * 1e9 / rate);
      while (System.nanoTime() < due) {
        LockSupport.parkNanos(due - System.nanoTime());
      }
      DecisionSummary entry = stamped(entries[i % PROBLEMS], i);
      long begin = System.nanoTime();
      writer.add(entry);
      micros[i] = (System.nanoTime() - begin) / 1e3;
      deepest = Math.max(deepest, writer.depth());
      if ((i + 1) % (10 * rate) == 0) {
        System.out.printf(
            Locale.ROOT,
            "%5.1f s: %d added, %d written, %d wait, %d dropped, store %s%n",
            (System.nanoTime() - start) / 1e9,
            i + 1,
            writer.status().written(),
            writer.depth(),
            writer.status().dropped(WriterStatus.Drop.QUEUE_FULL),
            writer.status().isUp() ? "up" : "down");
      }
    }
    return deepest;
  }

  private static DecisionSummary stamped(DecisionSummary made, int i) {
    Instant now = Instant.ofEpochMilli(System.currentTimeMillis());
    return DecisionCopy.of(
        made, ScalingTarget.of("web", "app" + i % APPLICATIONS, "server"), now, i);
  }

  private static DecisionSummary[] entries() {
    DecisionSummary[] entries = new DecisionSummary[PROBLEMS];
    for (int seed = 0; seed < PROBLEMS; seed++) {
      PlanProblem problem = new PlanningLoad(41, 1, 100, 24).oneStream(seed % 3, seed);
      entries[seed] = decision(new ExactEngine().plan(problem));
    }
    return entries;
  }

  private static DecisionSummary decision(Plan plan) {
    List<Integer> counts = Arrays.stream(plan.counts()).boxed().toList();
    return new DecisionSummary(
        new DecisionStamp("", Instant.EPOCH),
        ScalingTarget.of("web", "app", "server"),
        new Check("load", "prometheus", new PluginSamples("", List.of())),
        new PlanRequest.Counts(counts.get(0), 0, new Limits(1, 100)),
        OptionalInt.of(counts.get(0)),
        new DecisionSummary.Method(
            new EngineRoute("exact", EngineRoute.Origin.CONFIGURATION),
            Mode.SERVE,
            "0123456789abcdef",
            Map.of(Stage.QUEUE, 0.1, Stage.METRICS, 5.25, Stage.FORECAST, 0.5, Stage.SOLVE, 1.5)),
        Optional.of(
            new DecisionSummary.Answer(
                15,
                List.of(counts.get(1)),
                counts,
                false,
                List.of("ramp_up"),
                List.of(),
                Optional.empty())),
        Optional.of(
            new DecisionSummary.Load(
                512.1234,
                530.4321,
                640.9876,
                new ForecastHealth("diurnal", OptionalDouble.of(0.125)),
                25.6789,
                0.5,
                Double.NaN,
                Optional.empty(),
                Set.of(),
                Optional.of(new SloStatus(99.9, 7, 99.94321, 0.4321, false)))),
        DecisionSummary.Triggers.NONE,
        "512 requests/s now, daily rise to 640 by 14:05 (upper 700): 26 replicas, 25.0"
            + " requests/s each",
        Optional.empty(),
        List.of());
  }

  private static void count(Database place) throws SQLException {
    Database.Credentials login =
        place.credentials().orElse(new Database.Credentials("none", () -> ""));
    try (Connection connection =
            place.credentials().isPresent()
                ? DriverManager.getConnection(place.url(), login.user(), login.password().get())
                : DriverManager.getConnection(place.url());
        Statement statement = connection.createStatement()) {
      try (ResultSet row = statement.executeQuery("select count(*) from decisions")) {
        row.next();
        System.out.printf("  decisions: %s%n", row.getObject(1));
      }
    }
  }
}
