package io.productify.bench;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.EngineRegistry;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.plan.engine.policy.Limits;
import io.productify.optimizer.plan.request.Parameter;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.simulation.fault.Event;
import io.productify.optimizer.simulation.fault.Fault;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import io.productify.optimizer.simulation.service.ReplicaKind;
import io.productify.optimizer.simulation.service.Trace;
import io.productify.optimizer.tools.replay.Contender;
import io.productify.optimizer.tools.replay.Replay;
import io.productify.optimizer.tools.replay.Service;
import io.productify.optimizer.tools.traces.TraceFile;
import io.productify.optimizer.tools.traces.UnreadableTraceException;
import io.productify.optimizer.view.baseline.NamedSettings;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.apache.commons.math3.stat.StatUtils;
import org.apache.commons.math3.stat.descriptive.rank.Median;
import org.apache.commons.math3.stat.descriptive.rank.Percentile;

/**
 * Plays recorded loads on replicas that queue, for a promise of 99.9 % for errors and latency
 * together. Compares a capacity that is learned, from 0.4 and from 1.5 of the throughput, with the
 * highest typed one that kept the promise, found in hindsight.
 *
 * <p>The last 25,000 steps of a trace are scaled to 20 saturated replicas of 100 requests/s at
 * their 99th percentile. The first day is history, and the last 60 % are scored. A replica that is
 * ordered when a step has been measured serves from the second step after it. The events are a
 * release that is 30 % slower from 55 to 80 % of the steps, and at 70 % half an hour in which a
 * dependency fails half of the requests.
 */
public final class CapacityTable {

  private static final int MAX_STEPS = 25_000;
  private static final double THROUGHPUT = 100;
  private static final double LEVEL = 99.9;
  private static final int BISECTIONS = 6;
  private static final double[] GUESSES = {0.4, 1.5};
  private static final List<ReplicaKind> KINDS =
      List.of(ReplicaKind.POOL, ReplicaKind.SINGLE, ReplicaKind.SHEDDING);

  private final PlayedTrace played;

  /** The counts with each typed capacity. They do not depend on the kind of replica. */
  private final Map<Double, int[]> typed = new HashMap<>();

  private final Map<Long, Forecast> forecasts = new HashMap<>();

  /** Replica-steps, and the percentage of good requests. */
  private record Score(double cost, double good) {}

  /** A learned capacity beside the best typed one. */
  private record Cell(Score learned, Score typed) {
    double cost() {
      return learned.cost() / typed.cost();
    }
  }

  private CapacityTable(PlayedTrace played) {
    this.played = played;
  }

  /** Prints a table of the traces in some files. */
  public static void main(String[] files) throws UnreadableTraceException {
    List<CapacityTable> tables = new ArrayList<>();
    for (String file : files) {
      tables.add(new CapacityTable(read(Path.of(file))));
    }
    System.out.println(
        "replica-hours over those of the best typed capacity, and the percentage of good requests");
    System.out.println("trace, replica, events: learned from 0.4 | learned from 1.5 | best typed");
    List<Cell> cells = tables.parallelStream().flatMap(table -> table.print().stream()).toList();
    System.out.printf(
        Locale.ROOT,
        "%d of %d cells have 99.89 %%, the worst has %.3f %%; geometric mean of the replica-hours: %.3f%n",
        cells.stream().filter(cell -> cell.learned().good() >= 99.89).count(),
        cells.size(),
        cells.stream().mapToDouble(cell -> cell.learned().good()).min().orElseThrow(),
        StatUtils.geometricMean(cells.stream().mapToDouble(Cell::cost).toArray()));
  }

  private static PlayedTrace read(Path file) throws UnreadableTraceException {
    Trace all = new TraceFile(file).read(OptionalInt.empty());
    TimeGrid grid =
        all.grid().part(Math.max(0, all.grid().length() - MAX_STEPS), all.grid().length());
    double[] rates =
        Arrays.copyOfRange(
            all.requestsPerSecond(), all.grid().length() - grid.length(), all.grid().length());
    double median = new Median().evaluate(rates);
    Arrays.setAll(rates, i -> Double.isNaN(rates[i]) ? median : rates[i]);
    double scale = 20 * THROUGHPUT / new Percentile(99).evaluate(rates);
    Arrays.setAll(rates, i -> scale * rates[i]);
    String name = String.valueOf(file.getFileName()).replaceFirst("\\.csv$", "");
    return new PlayedTrace(name, new Trace(grid, rates), 86_400 / grid.stepSeconds(), THROUGHPUT);
  }

  private List<Cell> print() {
    List<Cell> cells = new ArrayList<>();
    StringBuilder text = new StringBuilder();
    for (ReplicaKind kind : KINDS) {
      for (boolean events : List.of(false, true)) {
        Score best = bestTyped(service(kind, events, OptionalDouble.empty()));
        text.append(
            "%s, %s, %s:".formatted(played.name(), kind.label(), events ? "events" : "none"));
        for (double guess : GUESSES) {
          Service service = service(kind, events, OptionalDouble.of(guess));
          Cell cell = new Cell(score(play(setup(service, Map.of())), service), best);
          cells.add(cell);
          text.append(
              String.format(Locale.ROOT, " %.2f, %.3f |", cell.cost(), cell.learned().good()));
        }
        text.append(String.format(Locale.ROOT, " %.3f%n", best.good()));
      }
    }
    System.out.print(text);
    forecasts.clear();
    return cells;
  }

  /** Bisects the typed share of the throughput. If none keeps the promise, the lowest counts. */
  private Score bestTyped(Service service) {
    double low = 0.3;
    double high = 1;
    for (int round = 0; round < BISECTIONS; round++) {
      double share = (low + high) / 2;
      if (score(typed(share), service).good() >= LEVEL) {
        low = share;
      } else {
        high = share;
      }
    }
    return score(typed(low), service);
  }

  private int[] typed(double share) {
    return typed.computeIfAbsent(
        share,
        any ->
            play(
                setup(
                    Service.IDEAL,
                    Map.of(Parameter.REQUESTS_PER_SECOND_PER_REPLICA, share * THROUGHPUT))));
  }

  private Service service(ReplicaKind kind, boolean events, OptionalDouble guess) {
    return new Service(
        kind,
        OptionalDouble.empty(),
        events
            ? List.of(
                new Event(Fault.RELEASE, 0.7, secondAt(0.55), secondAt(0.8) - secondAt(0.55)),
                new Event(Fault.FAILING_DEPENDENCY, 0.5, secondAt(0.7), 1800))
            : List.of(),
        true,
        guess);
  }

  private long secondAt(double share) {
    return ((long) (share * played.end()) - played.first()) * played.stepSeconds();
  }

  private Replay.Setup setup(Service service, Map<Parameter, Object> more) {
    Map<Parameter, Object> parameters = new EnumMap<>(Parameter.class);
    parameters.put(Parameter.SERVICE_LEVEL, LEVEL);
    parameters.put(Parameter.STARTUP_DELAY, 1);
    // The default ramp of the backtest: that of the service for each 15 s of a step.
    parameters.put(Parameter.MAX_SCALE_UP, 5 * played.stepSeconds() / 15);
    parameters.put(Parameter.MAX_SCALE_DOWN, 2 * played.stepSeconds() / 15);
    parameters.putAll(more);
    return new Replay.Setup(
        played.stepSeconds(),
        new PlanningParameters(parameters, Map.of()).prices(),
        played.stepSeconds(),
        new Limits(1, 200),
        false,
        new EngineRegistry(List.of(new ExactEngine()), EngineRegistry.Roles.only("exact")),
        parameters,
        75,
        service,
        Replay.Model.DEFAULT);
  }

  private int[] play(Replay.Setup setup) {
    Contender engine =
        Contender.engine(
            NamedSettings.parse("exact"), new PlanRequest.Options(10, Optional.empty(), Map.of()));
    return Replay.playAlone(played, setup, engine, forecasts).replicas();
  }

  private Score score(int[] replicas, Service service) {
    RateService replicasOf = service.playing(played, false);
    double cost = 0;
    double requests = 0;
    double bad = 0;
    for (int step = Math.max(played.first(), played.end() * 2 / 5); step < played.end(); step++) {
      int count = replicas[step - played.first()];
      cost += count;
      requests += played.rate(step);
      bad += played.rate(step) * replicasOf.answers(step, count).badShare();
    }
    return new Score(cost, 100 * (1 - bad / requests));
  }
}
