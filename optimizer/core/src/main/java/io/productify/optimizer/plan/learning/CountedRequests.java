package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.objectives.PastCapacity;
import io.productify.optimizer.learn.outcomes.Connections;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.source.Orchestrator;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Requests that are counted with their errors. {@link RequestLearning} learns from them. */
record CountedRequests(PlanningContext asked, Learned learned) implements LoadKind {

  /** Older orders are not asked for. */
  private static final int LONGEST_ORDER_SECONDS = 3600;

  /** A release is the cause of a harm that begins within this time. */
  private static final int RELEASE_SECONDS = 900;

  /** A histogram that has been missing for this time is a mistake in the policy. */
  private static final int UNTIMED_SECONDS = 900;

  @Override
  public MetricsReading withLoad(MetricsReading reading) {
    return Connections.withoutClosingBursts(reading);
  }

  @Override
  public boolean findsCapacity() {
    return asked.parameters().learnsCapacity();
  }

  @Override
  public OptionalInt startupSeconds() {
    return learned.startup().learnedSeconds();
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
    return read(reading, times, sources, true);
  }

  /**
   * @param seesWaiting whether the response times include the wait for a worker
   */
  CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources, boolean seesWaiting) {
    Optional<Outcomes> outcomes = usableOutcomes(reading);
    CompletionStage<OptionalDouble> cpu =
        findsCapacity()
            ? CompletableFuture.completedStage(OptionalDouble.empty())
            : new SlowResponses(asked, times, learned.slowResponses())
                .readCpu(sources.cpuPercent());
    return earlier(sources)
        .thenCombine(
            cpu,
            (earlier, percent) ->
                new RequestLearning.Read(
                    reading.window(),
                    outcomes,
                    times,
                    percent,
                    earlier,
                    recalls(),
                    !sources.lossMargin(),
                    seesWaiting,
                    reading.blindSpots()))
        .thenCombine(
            sources.resources(),
            (read, resources) ->
                (context, fleet, load) ->
                    new RequestLearning(
                            new ReplicaResources.Asked(context, fleet, load.past()),
                            learned,
                            read,
                            resources)
                        .lesson()
                        .withFloorsOfTheLoad(context, fleet, load, times.capacity()));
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
