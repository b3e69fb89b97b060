package io.productify.optimizer.demo;

import io.productify.optimizer.adapters.recorded.RecordedLoad;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Committer;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.tools.replay.Service;
import io.productify.optimizer.view.baseline.Comparison;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;

/**
 * The day that the demo plays: the first one of the recording {@code bookshop}, which also fills
 * the two weeks before it. The replicas shed load, and await a noisy partner. A release at 14:30 is
 * 30 % slower, and from 16:00 to 16:40 the database may be down.
 */
final class Day {

  static final LocalDateTime START = LocalDateTime.of(2026, 1, 14, 7, 30);
  static final Duration STEP = Duration.ofMinutes(2);
  static final int STEPS = 720;
  static final double SERVICE_LEVEL = 99.9;

  private static final int STEP_SECONDS = (int) STEP.toSeconds();
  private static final int HISTORY_STEPS = 14 * STEPS;
  private static final Limits LIMITS = new Limits(1, 20);

  /** Requests per second of a saturated replica, before the release. */
  private static final int THROUGHPUT = 160;

  /** The limit that the policy states: the workers of {@link ReplicaKind#SHEDDING}. */
  private static final int WORKERS = 10;

  private static final Event RELEASE = Fault.RELEASE.of(0.7).at("7h");
  private static final Event OUTAGE = Fault.FAILING_DEPENDENCY.of(1).at("8h30m").lasting("40m");
  private static final String DURING_OUTAGE = "16:10";

  private static final Map<String, String> EVENTS =
      Map.of(
          "08:04",
          "the shop has opened",
          "13:06",
          "a burst that nobody announced",
          "14:30",
          "a release that is 30 % slower",
          DURING_OUTAGE,
          "the database is down, requests fail at once",
          "20:10",
          "the shop has closed");

  private final ZoneOffset zone;
  private final Service shop;
  private final boolean outage;
  private final PlayedTrace played;
  private final RateService service;

  /**
   * @param zone in which the day begins at 07:30
   */
  Day(ZoneOffset zone, boolean outage) {
    RecordedLoad recording = RecordedLoad.load("bookshop");
    double[] rates = new double[HISTORY_STEPS + STEPS];
    Arrays.setAll(
        rates,
        step -> recording.value(Series.REQUEST_RATE, (step - HISTORY_STEPS + 0.5) * STEP_SECONDS));
    TimeGrid grid =
        new TimeGrid(
            START.toEpochSecond(zone) - (long) HISTORY_STEPS * STEP_SECONDS,
            STEP_SECONDS,
            rates.length);
    this.zone = zone;
    this.played = new PlayedTrace("shop", new Trace(grid, rates), HISTORY_STEPS, THROUGHPUT);
    this.outage = outage;
    this.shop =
        new Service(
            ReplicaKind.SHEDDING,
            OptionalDouble.empty(),
            outage ? List.of(RELEASE, OUTAGE) : List.of(RELEASE),
            true,
            OptionalDouble.empty(),
            true);
    this.service = shop.playing(played, false);
  }

  boolean hasOutage() {
    return outage;
  }

  static LocalTime timeOf(int step) {
    return START.toLocalTime().plus(STEP.multipliedBy(step));
  }

  Optional<String> eventOf(int step) {
    return Optional.of(timeOf(step).toString())
        .filter(time -> outage || !time.equals(DURING_OUTAGE))
        .map(EVENTS::get);
  }

  /** Returns the requests per second of a step. */
  double load(int step) {
    return played.rate(HISTORY_STEPS + step);
  }

  /**
   * Returns the share of a step's requests that some replicas fail, without those of the database.
   */
  private double badShare(int step, double replicas) {
    return service.answers(HISTORY_STEPS + step, replicas).badShare();
  }

  /** Returns the fewest replicas that keep the promise in a step. */
  int needed(int step) {
    return IntStream.iterate(1, count -> count + 1)
        .filter(count -> 100 * (1 - badShare(step, count)) >= SERVICE_LEVEL)
        .findFirst()
        .orElseThrow();
  }

  /**
   * Returns the first steps of the day for rules that see how busy replicas are. A replica takes
   * one step to start.
   */
  Comparison compared(int steps) {
    return new Comparison(
        IntStream.range(HISTORY_STEPS, HISTORY_STEPS + steps)
            .mapToDouble(service::demand)
            .toArray(),
        STEP_SECONDS,
        LIMITS,
        1,
        this::badShare);
  }

  /** Returns the replicas of the first steps beside other ways to scale. */
  Comparison.Ways beside(double[] replicas) {
    Comparison steps = compared(replicas.length);
    return new Comparison.Ways(
        replicas.length * STEP_SECONDS / 3600.0,
        steps.of("Productify", replicas),
        steps.bestRule(SERVICE_LEVEL),
        steps.fixedCount(SERVICE_LEVEL));
  }

  /** Returns the day under an optimizer that reads four hours, and plans 40 minutes ahead. */
  Replay replay(Committer committer) {
    Map<Parameter, Object> policy =
        Map.of(
            Parameter.SERVICE_LEVEL,
            SERVICE_LEVEL,
            Parameter.CONCURRENCY_PER_REPLICA,
            WORKERS,
            Parameter.PLAN_LOOKAHEAD_SECONDS,
            2400);
    Replay.Setup setup =
        new Replay.Setup(
            STEP_SECONDS,
            STEP_SECONDS,
            LIMITS,
            policy,
            shop,
            new Replay.Model(1, STEPS / 6, true, zone));
    return Replay.observed(played, setup, committer);
  }
}
