package io.productify.bench;

import io.productify.optimizer.adapters.sql.Database;
import io.productify.optimizer.adapters.sql.LogWriter;
import io.productify.optimizer.adapters.sql.Retention;
import io.productify.optimizer.adapters.sql.SqlDecisionLog;
import io.productify.optimizer.adapters.sql.WriterStatus;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.DecisionSummary;
import io.productify.optimizer.plan.request.DecisionStamp;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.service.NoiseProfile;
import io.productify.optimizer.simulation.service.ServiceProfile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Stores a day of many applications that plan every 15 s, in a seventh of the room that the chart's
 * volume has for decisions. A week fits if the day loses no change. The decisions and their reasons
 * are those of four simulated shops, each repeated under many names.
 */
public final class StoredDay {

  private static final int STEP_SECONDS = 15;
  private static final int STEPS = 86_400 / STEP_SECONDS;
  private static final int QUEUE = 10_000;
  private static final int FLEET = 2000;

  /** Nine tenths of 5 GiB, without 200 MB of frames and 100 kB of state for each application. */
  private static final int WEEK_MEGABYTES = 4831 - 200 - FLEET / 10;

  private StoredDay() {}

  /**
   * Prints the size after each hour, and the result.
   *
   * @param arguments the SQLite file, and the number of applications; fewer than 2,000 get less
   *     room
   */
  public static void main(String[] arguments) throws Exception {
    int applications = Integer.parseInt(arguments[1]);
    int megabytes = WEEK_MEGABYTES * applications / FLEET / 7;
    List<List<DecisionSummary>> days = List.of(day(30), day(60), day(120), day(240));
    Database database = new Database("jdbc:sqlite:" + arguments[0], Optional.empty());
    Retention retention =
        new Retention(Duration.ofDays(7), Duration.ofDays(400), OptionalInt.of(megabytes), 0);
    AtomicLong millis = new AtomicLong(1000 * Scenario.ORIGIN);
    List<String> changes = new ArrayList<>();
    LogWriter writer =
        new LogWriter(
            database,
            new LogWriter.Settings(QUEUE, retention, FLEET, Duration.ofMinutes(1)),
            () -> Instant.ofEpochMilli(millis.get()),
            System::nanoTime);
    try (writer) {
      writer.start(fact -> {});
      for (int step = 0; step < STEPS; step++) {
        for (int number = 0; number < applications; number++) {
          List<DecisionSummary> day = days.get(number % days.size());
          int own = step * day.size() / STEPS;
          long plans = (long) step * applications + number;
          millis.set(1000 * Scenario.ORIGIN + 1000L * STEP_SECONDS * plans / applications);
          DecisionSummary decision = copy(day.get(own), number, Instant.ofEpochMilli(millis.get()));
          int before = Math.max(0, step - 1) * day.size() / STEPS;
          if (!day.get(before).desired().get(0).equals(decision.desired().get(0))) {
            changes.add(decision.stamp().decisionId());
          }
          awaitFewerThan(QUEUE, writer);
          writer.add(decision);
        }
        if ((step + 1) % (STEPS / 24) == 0) {
          System.out.printf(
              "hour %d: %d MB%n",
              (step + 1) / (STEPS / 24), writer.status().size().orElseThrow().bytes() / 1_000_000);
        }
      }
      // A writer that is stopping deletes nothing.
      awaitFewerThan(1, writer);
    }
    SqlDecisionLog log = new SqlDecisionLog(database);
    WriterStatus status = writer.status();
    System.out.printf(
        Locale.ROOT,
        "%,d decisions of %d applications; %,d are changes, of which %,d are kept. %,d unchanged and %,d other decisions were deleted.%n"
            + "The file has %d MB at a limit of %d MB, and %,d rows.%n",
        status.written(),
        applications,
        changes.size(),
        changes.stream().filter(id -> log.decision(id).isPresent()).count(),
        status.evicted(WriterStatus.Eviction.UNCHANGED),
        status.evicted(WriterStatus.Eviction.OLDEST),
        Files.size(Path.of(arguments[0])) / 1_000_000,
        megabytes,
        status.written()
            - status.evicted(WriterStatus.Eviction.UNCHANGED)
            - status.evicted(WriterStatus.Eviction.OLDEST));
  }

  private static void awaitFewerThan(int rows, LogWriter writer) {
    while (writer.depth() >= rows) {
      LockSupport.parkNanos(1_000_000);
    }
  }

  /** Returns the decisions of a shop's day after a week of history. */
  private static List<DecisionSummary> day(double requestsPerSecond) {
    Run run =
        new Scenario()
            .load(Scenario.shop(requestsPerSecond))
            .history("7d")
            .service(new ServiceProfile().noise(NoiseProfile.ordinary()))
            .start();
    List<DecisionSummary> decisions = new ArrayList<>();
    run.installation()
        .record((stages, context) ->
            stages
                .plan(context, state -> state)
                .thenApply(decision -> {
                  decisions.add(DecisionSummary.of(decision));
                  return decision;
                }));
    run.play("24h");
    return decisions;
  }

  /** Repeats a decision for another application and time. */
  private static DecisionSummary copy(DecisionSummary made, int number, Instant at) {
    Identity identity =
        new Identity(
            "service-" + number,
            "production",
            "deployment",
            made.target().identity().load(),
            List.of());
    return new DecisionSummary(
        new DecisionStamp(String.format(Locale.ROOT, "%012x-%016x", at.toEpochMilli(), number), at),
        ScalingTarget.of("production", identity, "server"),
        made.check(),
        made.counts(),
        made.askedBefore(),
        made.method(),
        made.answer(),
        made.load(),
        made.triggers(),
        made.reason(),
        made.error(),
        made.shadows());
  }
}
