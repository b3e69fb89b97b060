package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.outcomes.Connections;
import io.productify.optimizer.learn.outcomes.HeldRequests;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * The requests of a service. {@link RequestLearning} learns from them, whatever their source shows.
 *
 * @param countsErrors whether there is an SLO, and the source tells how requests end
 * @param seesWaiting false if the replicas count their own requests, and so miss those that wait
 */
record ServiceRequests(
    PlanningContext asked, Learned learned, boolean countsErrors, boolean seesWaiting)
    implements LoadKind {

  /** Older orders are not asked for. */
  private static final int LONGEST_ORDER_SECONDS = 3600;

  /** A release is the cause of a harm that begins within this time. */
  private static final int RELEASE_SECONDS = 900;

  /** A histogram that has been missing for this time is a mistake in the policy. */
  private static final int UNTIMED_SECONDS = 900;

  @Override
  public MetricsReading withLoad(MetricsReading reading) {
    // Held requests may take as long as connections do.
    return asked
        .parameters()
        .idleSeconds()
        .map(seconds -> HeldRequests.withoutTheirWait(reading, seconds))
        .orElseGet(() -> countsErrors ? Connections.withoutClosingBursts(reading) : reading);
  }

  @Override
  public boolean findsCapacity() {
    return countsErrors && asked.parameters().learnsCapacity();
  }

  @Override
  public boolean learnsStartupTime() {
    return countsErrors;
  }

  @Override
  public Optional<ScalingTarget> cpu() {
    return asked
        .target()
        .cpuOn(Orchestrator.ofSource(asked.request().check().source()))
        .filter(any -> findsCapacity() && asked.parameters().hasCpuWitness());
  }

  @Override
  public Optional<MetricsSource.ResourceQuery> resources() {
    return Optional.of(
            new MetricsSource.ResourceQuery(
                asked.target(),
                Orchestrator.ofSource(asked.request().check().source()),
                asked.parameters().replicaMatchers(),
                asked.now()))
        .filter(any -> findsCapacity());
  }

  /** Asks for the outcomes since those that are known. */
  @Override
  public Optional<Outcomes.Query> outcomes() {
    if (!countsErrors) {
      return Optional.empty();
    }
    Intervals known = learned.intervals();
    long now = asked.now().getEpochSecond();
    int step = asked.horizon().stepSeconds();
    long since =
        known.continues(asked.time()) ? (now - known.untilEpochSecond()) / step * step : step;
    Optional<StartupTime.Order> order =
        learned.startup().order().filter(open -> open.epochSecond() < now);
    return Optional.of(
        new Outcomes.Query(
            (int) Math.max(step, since),
            asked.parameters().latency().stream().mapToDouble(LatencyObjective::seconds).findAny(),
            order.map(StartupTime.Order::to).orElse(0),
            order
                .map(open -> (int) Math.min(LONGEST_ORDER_SECONDS, now - open.epochSecond()))
                .orElse(0),
            !learned.capacity().isTrying()
                ? 0
                : (int) Math.max(1, Math.min(RELEASE_SECONDS, now - known.firstEpochSecond())),
            known.backfill(asked.time())));
  }

  /** Fails with {@code MissingHistogramException} if a latency was never measured. */
  Optional<Outcomes> usableOutcomes(MetricsReading reading) {
    boolean untimed =
        asked.parameters().latency().isPresent()
            && reading
                .outcomes()
                .filter(read -> read.rates().answered() > 0 && read.slow().isEmpty())
                .isPresent();
    if (untimed
        && learned.intervals().untilEpochSecond()
            < asked.now().getEpochSecond() - UNTIMED_SECONDS) {
      throw new Objectives.MissingHistogramException(
          asked.target().identity().loadOrDefault().missingBuckets());
    }
    return reading.outcomes().filter(any -> !untimed);
  }

  @Override
  public CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources) {
    Optional<Outcomes> outcomes =
        countsErrors ? usableOutcomes(reading) : Optional.of(withoutErrors(reading.window()));
    return earlier(sources)
        .thenApply(earlier ->
            new RequestLearning.Read(
                reading.window(),
                outcomes,
                times,
                earlier,
                recalls(),
                !sources.lossMargin(),
                reading.blindSpots()))
        .thenCombine(
            sources.resources(),
            (read, resources) ->
                (fleet, load) ->
                    new RequestLearning(
                            new ReplicaResources.Asked(asked, fleet, load.past()),
                            this,
                            read,
                            resources)
                        .lesson()
                        .withFloorsOfTheLoad(asked, fleet, load, times.capacity()));
  }

  /** Only the response time can show an overload in these outcomes. They enter no error budget. */
  private static Outcomes withoutErrors(MetricsWindow window) {
    int seconds = Math.max(window.grid().stepSeconds(), Trial.SETTLING_SECONDS / 2);
    double load = new WindowMeans(window).of(Series.REQUEST_RATE, seconds);
    return new Outcomes(
        seconds,
        new Outcomes.Rates(load, 0, 0, 0, 0, 0, 0),
        Optional.empty(),
        Outcomes.Replicas.UNKNOWN,
        Optional.empty());
  }

  private boolean recalls() {
    return learned.mayRecall(asked.now()) && findsCapacity();
  }

  private CompletionStage<Optional<PastCapacity>> earlier(Sources sources) {
    return recalls() || (learned.lacksHours(asked.now()) && findsCapacity())
        ? sources.pastCapacity(asked)
        : CompletableFuture.completedStage(Optional.empty());
  }
}
