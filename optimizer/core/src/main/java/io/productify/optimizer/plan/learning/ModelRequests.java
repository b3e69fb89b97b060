package io.productify.optimizer.plan.learning;

import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.headroom.Booking;
import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.resource.Batching;
import io.productify.optimizer.learn.resource.MeanReplica;
import io.productify.optimizer.learn.resource.ModelCapacity;
import io.productify.optimizer.learn.resource.ModelWindow;
import io.productify.optimizer.learn.resource.Ranks;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.SlowShare;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.reason.ModelReason;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Stream;

/**
 * The requests of model servers. Their load is tokens, their outcome is the time to the first
 * token, and their capacity is measured without probes.
 */
record ModelRequests(PlanningContext asked, Learned learned) implements LoadKind {
  /**
   * A backlog makes first tokens late for so long after it was seen, whatever the load is by then.
   */
  private static final int BACKLOG_SECONDS = 120;

  @Override
  public boolean findsCapacity() {
    return true;
  }

  /** A span that nobody has read stays uncounted. */
  @Override
  public Optional<Outcomes.Query> outcomes() {
    return new ServiceRequests(asked, learned, true, true)
        .outcomes()
        .map(query ->
            new Outcomes.Query(
                query.seconds(),
                query.latencySeconds(),
                query.ordered() * (int) learned.demands().batching().ranks().count(),
                query.orderSeconds(),
                0,
                Optional.empty()));
  }

  private LatencyObjective objective() {
    return asked.parameters().latency().orElseThrow();
  }

  @Override
  public CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources) {
    MetricsWindow window = reading.window();
    Optional<String> fault = ModelWindow.fault(window);
    if (fault.isPresent()) {
      throw new MetricsUnavailableException(
          fault.get(), List.of("tokens and requests in progress"));
    }
    NewestInterval.Source source =
        new NewestInterval.Source(window, reading.outcomes(), times.baselineSeconds(), 0);
    return CompletableFuture.completedStage((fleet, load) -> {
      Lesson lesson =
          lesson(
              new Read(fleet, window, NewestInterval.of(asked, learned, source)),
              load,
              reading.blindSpots());
      MeasuredLoad tokens = lesson.need().work(load);
      ScaleUps scaleUps = new ScaleUps(asked, fleet, learned.safety());
      UtilizationGuard.Reading unmeasured =
          new UtilizationGuard.Reading(
              asked.now().getEpochSecond(), List.of(), 0, UtilizationGuard.OtherTest.NONE);
      return scaleUps
          .checked(
              lesson,
              UtilizationGuard.NONE,
              unmeasured,
              new UtilizationGuard.Allowed(
                  tokens.latest(),
                  lesson.need().perReplica().orElseThrow(),
                  _ -> Double.POSITIVE_INFINITY))
          .withFloorsOfTheLoad(asked, fleet.withAtLeastOne(), tokens, Double.POSITIVE_INFINITY);
    });
  }

  private record Read(Fleet fleet, MetricsWindow window, NewestInterval newest) {
    Optional<SlowShare> late() {
      return newest.outcomes().flatMap(Outcomes::slow);
    }
  }

  /**
   * The requests since the last plan.
   *
   * @param late also those that were rejected or given up
   * @param failed also those at servers that hang, which no further replica would serve
   */
  private record Counted(int seconds, double all, double late, double failed) {
    static Counted of(Interval seen, double lateShare, ModelWindow servers) {
      double turnedAway = seen.seconds() * servers.turnedAwayWithin(seen.seconds());
      double hung = seen.seconds() * servers.lostToHangsWithin(seen.seconds());
      return new Counted(
          seen.seconds(),
          seen.counted() + turnedAway + hung,
          lateShare * seen.counted() + turnedAway,
          seen.seconds() * seen.bad() + hung);
    }
  }

  private Lesson lesson(Read read, MeasuredLoad load, List<String> blindSpots) {
    ModelWindow servers = new ModelWindow(read.window, objective().seconds());
    LoadWindow tokens = new LoadWindow(load.grid(), servers.work(load.samples()));
    boolean backlog = servers.hadBacklog(BACKLOG_SECONDS);
    Optional<Counted> counted =
        read.newest
            .requests()
            .flatMap(seen ->
                read.late()
                    .map(SlowShare::most)
                    .or(() -> Optional.of(0.0).filter(_ -> seen.counted() == 0))
                    .map(late -> Counted.of(seen, late, servers)));
    Batching before = learned.demands().batching();
    boolean rollingOut = asked.request().reported().rollingOut();
    Ranks ranks =
        before.ranks().after(servers, read.fleet.running(), read.fleet.pending(), rollingOut);
    Batching measured = before.after(servers).with(ranks);
    Optional<MeanReplica> replica = MeanReplica.of(measured.times(), servers);
    Batching batching =
        counted
            .filter(any -> !backlog && load.quality().measuresLoad())
            .flatMap(seen ->
                replica.map(mean ->
                    measured.counting(
                        mean.slack(
                            servers.perReplica(tokens.requestsPerSecond(), seen.seconds),
                            objective().seconds()),
                        seen.all,
                        seen.late)))
            .orElse(measured);
    PlanningParameters parameters = asked.parameters();
    Optional<ModelCapacity> capacity =
        replica.flatMap(mean ->
            ModelCapacity.of(
                batching,
                mean,
                new ModelCapacity.Objectives(
                    objective(),
                    parameters.interTokenSeconds(),
                    parameters.concurrencyPerReplica()),
                load.past()
                    .history()
                    .meanChangeWithin(parameters.startupDelaySteps() * load.grid().stepSeconds())));
    // Without a capacity a floor keeps the count. A replica is then taken to serve twice the whole
    // load, so that only a forecast of far more adds any.
    ModelNeed need =
        new ModelNeed(
            tokens,
            capacity.map(ModelCapacity::tokensPerSecond).orElse(Math.max(1, 2 * tokens.latest())),
            capacity,
            servers.warmHitRate(),
            parameters.spareReplicas(),
            read.window);
    int standing = asked.standing(read.fleet);
    boolean stale = read.window.median(Series.COMPUTED_TOKENS, 1).isEmpty();
    return new Lesson(
        learned
            .with(read.newest)
            .with(
                learned
                    .demands()
                    .with(
                        capacity.map(known -> batching.with(known.firstToken())).orElse(batching))),
        need,
        List.of(
            new Floor(backlog ? standing : 0, Cause.OVERLOADED),
            new Floor(
                stale || (capacity.isEmpty() && tokens.latest() > 0) ? standing : 0,
                Cause.UNMEASURED)),
        read.newest.staleness(read.window),
        Optional.of(
            new Measurement(
                counted
                    .filter(any -> read.newest.isPromised())
                    .map(seen -> booking(read, seen, need, backlog)),
                capacity.<DoubleUnaryOperator>map(known -> known::avoidableShare),
                false,
                1,
                Optional.empty())),
        new Lesson.Remarks(
            Optional.empty(),
            Stream.of(
                    capacity.flatMap(ModelReason::ofLongPrompts),
                    ModelReason.ofOtherServers(batching.ranks()),
                    read.newest.outcomes().flatMap(ModelReason::ofUntimedRequests),
                    read.late().flatMap(ModelReason::ofTheBounds))
                .flatMap(Optional::stream)
                .toList(),
            blindSpots,
            0,
            Incident.ofWaitingRequests(servers, read.window.grid().stepSeconds())));
  }

  /** Prompts that are too long spend the error budget, but ask for no margin. */
  private static Booking booking(Read read, Counted seen, ModelNeed need, boolean backlog) {
    double lost = need.hasTooLongPrompts() && !backlog ? 0 : seen.late;
    TimeGrid grid = read.window.grid();
    return new Booking(
        grid.endEpochSecond() - grid.stepSeconds(),
        need.tokens().latest(),
        new Booking.Requests(0, seen.all, Math.min(seen.all, seen.late + seen.failed), 0, lost),
        Optional.empty(),
        read.fleet.running() >= read.fleet.limits().ceiling() ? 0 : lost,
        0);
  }
}
