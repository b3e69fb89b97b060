package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.Histories;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.latency.LatencyBaseline;
import io.productify.optimizer.learn.objectives.LearnedLatency;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.quality.LoadImputation;
import io.productify.optimizer.load.quality.ReadingRules;
import io.productify.optimizer.plan.demand.DemandModel.Levels;
import io.productify.optimizer.plan.engine.Engine.Need;
import io.productify.optimizer.plan.learning.LoadKind;
import io.productify.optimizer.plan.learning.ResourceReadings;
import io.productify.optimizer.plan.learning.ResponseTimes;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.request.PlanningParameters;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.Measurements;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The stage {@code metrics}: reads what the engine needs, adds the samples of the scaling check,
 * which may be newer, and applies the rules for missing data.
 *
 * @param rules required series and their age
 */
public record MetricsCollector(Sources sources, ReadingRules rules, Defaults defaults) {

  /**
   * The sources of a reading.
   *
   * @param windows the recent load, read for every request
   * @param histories the load of the last weeks, cached
   * @param calendars the calendar of an application, by its name
   * @param objectives latency and error budget of the team
   */
  public record Sources(
      MetricsSource windows,
      Histories histories,
      Function<String, LocalCalendar> calendars,
      SignalCollector signals,
      Objectives.Source objectives) {}

  /**
   * The values for an application that was never measured.
   *
   * @param responseTimeSeconds seconds per request
   * @param requestWeight demand units for one request in progress
   * @param allocation size of a replica
   */
  public record Defaults(double responseTimeSeconds, double requestWeight, Allocation allocation) {

    public Defaults {
      if (!(responseTimeSeconds > 0) || Double.isInfinite(responseTimeSeconds)) {
        throw new IllegalArgumentException(
            "optimizer.default-response-time-seconds must be positive and finite, was "
                + responseTimeSeconds);
      }
    }
  }

  /** All that is read beside the load. */
  private record Beside(LoadKind.Evidence evidence, ResourceReadings resources) {}

  private record LoadReading(CollectedLoad load, Measurements next) {}

  /** If the load cannot be read, the stage fails at once, without waiting for the other reads. */
  CompletionStage<CollectedMetrics> collectMetrics(
      SettingsInForce settings, ApplicationState state) {
    PlanningContext context = settings.context();
    DataQuality quality = state.lease().quality();
    if (!context.engine().needs().contains(Need.LOAD)) {
      return sources
          .signals()
          .collect(context, state, Optional.empty())
          .thenApply(cluster ->
              new CollectedMetrics(
                  context,
                  state,
                  Optional.empty(),
                  Optional.empty(),
                  cluster,
                  Optional.empty(),
                  quality));
    }
    LoadKind kind = settings.kind();
    MetricsQuery query = sources.signals().withWarmUp(query(context, kind), context.request());
    CompletionStage<MetricsReading> window =
        sources.windows().read(query).thenApply(kind::withLoad);
    CompletionStage<SignalCollector.Collected> signals =
        query.signals()
            ? window.thenCompose(read -> sources.signals().collect(context, state, read.signals()))
            : sources.signals().collect(context, state, Optional.empty());
    return load(
            context,
            state,
            kind,
            window.thenApply(reading -> admit(context, query, state.measurements(), reading)))
        .thenCompose(read ->
            signals.thenApply(cluster ->
                new CollectedMetrics(
                    context,
                    state,
                    Optional.of(read.load()),
                    Optional.of(read.next()),
                    cluster,
                    Optional.empty(),
                    quality)))
        .exceptionallyCompose(failure ->
            failure.getCause() instanceof MetricsUnavailableException error
                    && context.engine().standIn().isPresent()
                ? signals.thenApply(cluster -> withoutLoad(context, state, cluster, error))
                : CompletableFuture.failedStage(failure));
  }

  /**
   * Signals of the store may only raise the count, so that a misnamed load stays an error. Those of
   * the caller decide alone, but keep the headroom of a promise, which only the load can explain.
   */
  private static CollectedMetrics withoutLoad(
      PlanningContext context,
      ApplicationState state,
      SignalCollector.Collected cluster,
      MetricsUnavailableException error) {
    boolean reported = context.request().reported().signals().isPresent();
    boolean promised =
        context.parameters().serviceLevel() > 0 && state.measurements().baseline().isPresent();
    Optional<String> doubt =
        Optional.of("the load could not be read").filter(why -> !reported || promised);
    return new CollectedMetrics(
        context,
        state,
        Optional.empty(),
        Optional.empty(),
        cluster,
        reported ? Optional.empty() : Optional.of(error),
        DataQuality.ofInput(doubt).and(state.lease().quality()));
  }

  private static MetricsQuery query(PlanningContext context, LoadKind kind) {
    PlanRequest request = context.request();
    Size size =
        context.parameters().capacityPerReplica(1).isPresent() || kind.findsCapacity()
            ? Size.OPTIONAL
            : Size.REQUIRED;
    return new MetricsQuery(
        context.target(),
        request.counts().current(),
        context.now(),
        request.reported().allocation().isPresent() ? Size.REPORTED : size,
        context.engine().needs().contains(Need.SIGNALS) && request.reported().signals().isEmpty(),
        kind.outcomes());
  }

  private CompletionStage<LoadReading> load(
      PlanningContext context,
      ApplicationState state,
      LoadKind kind,
      CompletionStage<Admitted> window) {
    ScalingTarget target = context.target();
    LocalCalendar calendar = sources.calendars().apply(target.name());
    // The window of CPU tells whose replicas its history must leave out.
    CompletionStage<ForecastTask.Past> past =
        (target.isCpu()
                ? window.thenCompose(read -> sources.histories().history(target, context.now()))
                : sources.histories().history(target, context.now()))
            .thenApply(history -> new ForecastTask.Past(history, calendar));
    Optional<LatencyObjective> latency =
        context.parameters().latency().filter(any -> !kind.findsCapacity());
    Optional<LearnedLatency> learned = latency.flatMap(state.measurements()::learnedAt);
    CompletionStage<Objectives> objectives =
        sources.objectives().read(target, latency, learned, context.now());
    CompletionStage<ResourceReadings> resources = resources(kind, context, window);
    return window.thenCompose(read ->
        kind.read(read.reading(), responseTimes(context, read), further(context, state, resources))
            .thenCombine(resources, Beside::new)
            .thenCompose(beside ->
                past.thenCombine(objectives, (known, own) -> measured(read, beside, known, own))));
  }

  /**
   * The history of CPU is read only of replicas that have series. The window tells how replicas
   * that count their own requests are selected.
   */
  private CompletionStage<ResourceReadings> resources(
      LoadKind kind, PlanningContext context, CompletionStage<Admitted> load) {
    Instant now = context.now();
    int running = context.request().counts().current();
    CompletionStage<List<ResourceUse>> exported =
        kind.resources()
            .map(query -> load.thenCompose(read -> sources.windows().readResources(query)))
            .orElseGet(() -> CompletableFuture.completedStage(List.of()));
    return kind.cpu()
        .map(cpu -> sources.windows().readWitness(cpu, running, now))
        .orElseGet(() -> CompletableFuture.completedStage(Optional.empty()))
        .thenCompose(window ->
            window
                .flatMap(any -> kind.cpu())
                .map(cpu -> sources.histories().history(cpu, now))
                .orElseGet(() -> CompletableFuture.completedStage(LoadHistory.NONE))
                .thenCombine(
                    exported, (history, uses) -> new ResourceReadings(window, history, uses)));
  }

  private LoadKind.Sources further(
      PlanningContext context,
      ApplicationState state,
      CompletionStage<ResourceReadings> resources) {
    PlanningParameters parameters = context.parameters();
    return new LoadKind.Sources(
        sources.windows(),
        sources.objectives(),
        resources,
        state
            .learners()
            .headroom()
            .hasBudgetLeft(parameters.serviceLevel(), parameters.serviceLevelWindowDays()),
        state
            .learners()
            .headroom()
            .hasLossMargin(parameters.serviceLevel(), parameters.serviceLevelWindowDays()));
  }

  /**
   * A reading that has passed the rules.
   *
   * @param present the series that Prometheus has
   * @param next the measurements after it
   */
  private record Admitted(
      MetricsQuery query, MetricsReading reading, Set<Series> present, Measurements next) {}

  private Admitted admit(
      PlanningContext context, MetricsQuery query, Measurements known, MetricsReading reading) {
    PlanRequest request = context.request();
    LoadImputation.Imputed whole =
        reading
            .reporters()
            .map(reporters ->
                known.imputation().impute(reading.window(), reporters, request.counts().current()))
            .orElseGet(() -> new LoadImputation.Imputed(reading.window(), known.imputation()));
    MetricsWindow joined =
        request
            .check()
            .samples()
            .joinedTo(whole.window(), request.target().identity(), rules.requestRateMetric());
    // A proxy has no series before its first request.
    boolean watched =
        context.parameters().idleSeconds().isPresent()
            && !request.check().samples().samples().isEmpty();
    MetricsReading admitted =
        rules.admit(
            query,
            reading.with(joined, request.reported().allocation().or(reading::allocation)),
            watched);
    Set<Series> present = reading.window().present();
    present.retainAll(Series.exported());
    return new Admitted(query, admitted, present, known.after(admitted, whole.next()));
  }

  private double baselineSeconds(Admitted read) {
    return read.next()
        .baseline()
        .map(LatencyBaseline::seconds)
        .or(() ->
            read.reading().window().level(Series.RESPONSE_TIME).filter(seconds -> seconds > 0))
        .orElse(defaults.responseTimeSeconds());
  }

  private ResponseTimes responseTimes(PlanningContext context, Admitted read) {
    double baseline = baselineSeconds(read);
    double work = baseline * defaults.requestWeight();
    OptionalDouble capacity = context.parameters().capacityPerReplica(work);
    return ResponseTimes.of(
        read.reading().window(),
        baseline,
        capacity.isPresent() ? capacity.getAsDouble() / work : Double.POSITIVE_INFINITY);
  }

  private LoadReading measured(
      Admitted read, Beside beside, ForecastTask.Past past, Objectives objectives) {
    ScalingTarget target = read.query().target();
    MetricsWindow window = read.reading().window();
    double[] samples = window.column(Series.REQUEST_RATE).orElseThrow();
    // A latency is learned from the number of allocations, also where the capacity is given.
    boolean sized = read.query().size() == Size.REQUIRED || objectives.capacity().isPresent();
    Optional<String> doubt =
        window.negative().stream()
            .findFirst()
            .map(series -> "the series %s is negative".formatted(series.metrics().get(0).key()))
            .or(() -> read.reading().sizeDoubt().filter(why -> sized))
            .or(objectives::doubt)
            .or(() -> sources.histories().doubt(target));
    return new LoadReading(
        new CollectedLoad(
            new MeasuredLoad(
                window.grid(),
                MetricsWindow.filled(samples),
                samples,
                past,
                window.quality().and(DataQuality.ofInput(doubt))),
            Levels.of(window, baselineSeconds(read)),
            read.reading().allocation().or(read.next()::size).orElse(defaults.allocation()),
            read.present(),
            beside.evidence(),
            beside.resources(),
            objectives),
        read.next().with(target, objectives.learned()));
  }
}
