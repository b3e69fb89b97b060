package io.productify.optimizer.planning;

import io.productify.optimizer.demand.DemandModel;
import io.productify.optimizer.demand.DemandModel.Levels;
import io.productify.optimizer.engine.Engine.Need;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.PlanProblem.ClusterSignals;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.LastKnown;
import io.productify.optimizer.metrics.LoadImputation;
import io.productify.optimizer.metrics.MetricsSource;
import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsSource.MetricsReading;
import io.productify.optimizer.metrics.MetricsSource.Size;
import io.productify.optimizer.metrics.MetricsUnavailableException;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.metrics.ReadingRules;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.Signal;
import io.productify.optimizer.metrics.SignalReading;
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.planning.PlanningContext.Stage;
import io.productify.optimizer.safety.SafePlan;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;

/**
 * The stage that reads the load: the recent window and the size of a replica from Prometheus, and
 * the samples of the scaling check, which may be newer. It then applies the rules for missing data.
 *
 * @param sources sources of load, history, calendars and signals
 * @param rules required series and their age
 * @param lastKnown last known values, for series that are missing
 * @param defaults values for applications that were never measured
 */
public record MetricsCollector(
    Sources sources, ReadingRules rules, LastKnown lastKnown, Defaults defaults) {

  /**
   * The sources of a reading.
   *
   * @param windows the recent load, read for every request
   * @param histories the load of the last weeks, cached
   * @param calendars the calendar of an application, by its name
   * @param clusterSignals signals and nodes
   * @param objectives latency and error budget of the team
   */
  public record Sources(
      MetricsSource windows,
      HistoryMemory histories,
      Function<String, LocalCalendar> calendars,
      Sensing clusterSignals,
      Objectives.Source objectives) {

    /** Creates sources without objectives. */
    public Sources(
        MetricsSource windows,
        HistoryMemory histories,
        Function<String, LocalCalendar> calendars,
        Sensing clusterSignals) {
      this(windows, histories, calendars, clusterSignals, Objectives.Source.NONE);
    }

    /** Creates sources without signals and nodes. */
    public Sources(
        MetricsSource windows, HistoryMemory histories, Function<String, LocalCalendar> calendars) {
      this(windows, histories, calendars, Sensing.NOTHING);
    }
  }

  /**
   * Settings for the load.
   *
   * @param requestRateMetric name of the request counter; a check that queries it has samples of
   *     the request rate
   * @param responseTimeSeconds seconds per request, for an application without a known response
   *     time
   * @param requestWeight demand units for one request in progress
   */
  public record Defaults(
      String requestRateMetric, double responseTimeSeconds, double requestWeight) {

    /** Creates settings with the default weight of a request. */
    public Defaults(String requestRateMetric, double responseTimeSeconds) {
      this(
          requestRateMetric,
          responseTimeSeconds,
          DemandModel.DEFAULT.weightOf(Series.REQUEST_RATE));
    }

    public Defaults {
      if (!(responseTimeSeconds > 0) || Double.isInfinite(responseTimeSeconds)) {
        throw new IllegalArgumentException(
            "optimizer.default-response-time-seconds must be positive and finite, was "
                + responseTimeSeconds);
      }
    }
  }

  /**
   * Everything that was read for a request.
   *
   * @param context the request
   * @param collected the load; empty if the engine does not use it
   * @param clusterSignals signals and nodes; empty if the engine does not use them
   * @param absentLoad the error for a load that the store does not have, if signals stand in for it
   */
  record Reading(
      PlanningContext context,
      Optional<CollectedLoad> collected,
      ClusterSignals clusterSignals,
      Optional<MetricsUnavailableException> absentLoad) {

    /** Throws the error for an absent load, unless the signals alone have raised the count. */
    void requireLoadUnlessRaised(SafePlan plan) {
      if (absentLoad.isPresent() && plan.desired()[0] <= context.fleet().withPending()) {
        throw absentLoad.get();
      }
    }
  }

  /** Reads the load, signals and nodes that the engine needs, and the calendar. */
  CompletionStage<Reading> read(PlanningContext asked) {
    PlanningContext context = limited(asked);
    Set<Need> needs = context.engine().needs();
    CompletionStage<Reading> reading;
    if (needs.contains(Need.LOAD)) {
      MetricsQuery query = query(context);
      CompletionStage<MetricsReading> window = sources.windows().read(query);
      CompletionStage<ClusterSignals> clusterSignals =
          query.signals()
              ? window.thenCompose(read -> clusterSignals(context, read.signals()))
              : clusterSignals(context, Optional.empty());
      reading =
          load(context, query, window)
              .thenCompose(
                  load ->
                      clusterSignals.thenApply(
                          sensed ->
                              new Reading(context, Optional.of(load), sensed, Optional.empty())))
              .exceptionallyCompose(failure -> withoutLoad(context, failure, clusterSignals));
    } else {
      reading =
          clusterSignals(context, Optional.empty())
              .thenApply(
                  sensed ->
                      new Reading(
                          context.withoutLoad(false), Optional.empty(), sensed, Optional.empty()));
    }
    return reading.whenComplete((read, failure) -> context.timer().enter(Stage.QUEUE));
  }

  private CompletionStage<ClusterSignals> clusterSignals(
      PlanningContext context, Optional<SignalReading> known) {
    Set<Need> needs = context.engine().needs();
    return Set.of(Need.LOAD).containsAll(needs)
        ? CompletableFuture.completedStage(ClusterSignals.NONE)
        : sources.clusterSignals().read(context.request(), needs, context.stamp().now(), known);
  }

  /** Applies the limits of calendar and schedule, and restores a count that a deploy has reset. */
  private PlanningContext limited(PlanningContext asked) {
    PlanRequest request = asked.request();
    LocalCalendar calendar = sources.calendars().apply(request.target().name());
    Limits limits =
        calendar.events().isEmpty() && asked.parameters().schedule().isEmpty()
            ? Limits.NONE
            : CalendarLimits.of(calendar, asked);
    int restored =
        request.reported().countReset() ? sources.clusterSignals().lastCount(request.target()) : 0;
    // A caller with signals leaves the limits that it does not name to the policy file.
    PlanningContext bounded =
        request.reported().signals().isPresent()
            ? asked.within(sources.clusterSignals().limits(request))
            : asked;
    return bounded.withCalendarLimits(new Limits(limits.clamp(restored), limits.max()));
  }

  /** Tells whether replicas may be the headroom of a promise, which only the load can explain. */
  private boolean hasLostItsLoad(PlanningContext context) {
    return context.parameters().serviceLevel() > 0
        && lastKnown.responseTimeSeconds(context.request().target().app()).isPresent();
  }

  /**
   * Goes on without the load if the engine can plan from signals alone. Those of the store may only
   * raise the count, so that a misnamed load stays an error.
   */
  private CompletionStage<Reading> withoutLoad(
      PlanningContext context, Throwable failure, CompletionStage<ClusterSignals> clusterSignals) {
    if (!(failure.getCause() instanceof MetricsUnavailableException absent)
        || context.engine().standIn().isEmpty()) {
      return CompletableFuture.failedStage(failure);
    }
    boolean reported = context.request().reported().signals().isPresent();
    return clusterSignals.thenApply(
        sensed ->
            new Reading(
                context.withoutLoad(!reported || hasLostItsLoad(context)),
                Optional.empty(),
                sensed,
                reported ? Optional.empty() : Optional.of(absent)));
  }

  private static MetricsQuery query(PlanningContext context) {
    PlanRequest request = context.request();
    boolean signals =
        context.engine().needs().contains(Need.SIGNALS) && request.reported().signals().isEmpty();
    return new MetricsQuery(
        request.target(),
        request.counts().current(),
        context.stamp().now(),
        size(context),
        signals);
  }

  CompletionStage<CollectedLoad> load(PlanningContext context) {
    MetricsQuery query = query(context);
    return load(context, query, sources.windows().read(query));
  }

  private CompletionStage<CollectedLoad> load(
      PlanningContext context, MetricsQuery query, CompletionStage<MetricsReading> window) {
    PlanRequest request = context.request();
    Instant now = context.stamp().now();
    CompletionStage<LoadHistory> history = sources.histories().history(request.target(), now);
    CompletionStage<Objectives> objectives =
        sources.objectives().read(request.target(), context.parameters().latencySeconds(), now);
    // If the window cannot be read, the request fails at once, without waiting for the history.
    return window
        .thenApply(reading -> admitted(context, query, reading))
        .thenCompose(
            read ->
                finding(context, read)
                    .thenCompose(
                        answers ->
                            history.thenCombine(
                                objectives, (past, own) -> collected(read, past, answers, own))));
  }

  private static Size size(PlanningContext context) {
    if (context.request().reported().allocation().isPresent()) {
      return Size.REPORTED;
    }
    return context.parameters().capacityPerReplica(1).isPresent() ? Size.OPTIONAL : Size.REQUIRED;
  }

  /**
   * A complete reading.
   *
   * @param query the query for it
   * @param reading the values, with the check's samples
   * @param present the series that Prometheus has
   * @param answers the response time
   */
  private record Admitted(
      MetricsQuery query, MetricsReading reading, Set<Series> present, OverloadDetector answers) {}

  private Admitted admitted(PlanningContext context, MetricsQuery query, MetricsReading reading) {
    PlanRequest request = context.request();
    MetricsWindow joined =
        request
            .check()
            .samples()
            .joinedTo(
                imputed(request, reading),
                request.target().identity(),
                defaults.requestRateMetric());
    MetricsReading admitted =
        rules.admit(
            query, reading.with(joined, request.reported().allocation().or(reading::allocation)));
    if (admitted.window().quality().measuresLoad()) {
      lastKnown.remember(request.target(), admitted);
    }
    return new Admitted(
        query, admitted, reading.window().present(), answers(context, admitted.window()));
  }

  private MetricsWindow imputed(PlanRequest request, MetricsReading reading) {
    if (reading.reporters().isEmpty()) {
      return reading.window();
    }
    LoadImputation.Imputed imputed =
        lastKnown
            .imputation(request.target())
            .impute(reading.window(), reading.reporters().get(), request.counts().current());
    if (!request.options().dryRun()) {
      lastKnown.remember(request.target(), imputed.next());
    }
    return imputed.window();
  }

  private OverloadDetector answers(PlanningContext context, MetricsWindow window) {
    double usual =
        lastKnown
            .responseTimeSeconds(context.request().target().app())
            .or(() -> window.level(Series.RESPONSE_TIME).filter(seconds -> seconds > 0))
            .orElse(defaults.responseTimeSeconds());
    return OverloadDetector.of(context, window, usual, usual * defaults.requestWeight());
  }

  /** Reads the processor use of the replicas, but only if requests may be waiting. */
  private CompletionStage<OverloadDetector.Finding> finding(
      PlanningContext context, Admitted read) {
    OverloadDetector answers = read.answers();
    return answers.mayWait(context, lastKnown)
        ? read.reading()
            .signals()
            .map(signals -> CompletableFuture.completedStage(signals.whole(Signal.AVERAGE_CPU)))
            .orElseGet(
                () ->
                    sources
                        .clusterSignals()
                        .processorPercent(context.request(), context.stamp().now()))
            .thenApply(percent -> answers.waiting(context, percent, lastKnown))
        : CompletableFuture.completedStage(answers.withoutWaiting(context, lastKnown));
  }

  private CollectedLoad collected(
      Admitted read, LoadHistory history, OverloadDetector.Finding answers, Objectives objectives) {
    MetricsWindow window = read.reading().window();
    double[] samples = window.column(Series.REQUEST_RATE).orElseThrow();
    // A latency is learned from the number of allocations, also where the capacity is given.
    Optional<String> sizeDoubt =
        read.reading()
            .sizeDoubt()
            .filter(
                why -> read.query().size() == Size.REQUIRED || objectives.capacity().isPresent());
    ForecastTask.Past past =
        new ForecastTask.Past(history, sources.calendars().apply(read.query().target().name()));
    return new CollectedLoad(
        new CollectedLoad.Load(
            window.grid(),
            MetricsWindow.filled(samples),
            samples,
            past,
            window
                .quality()
                .and(
                    DataQuality.ofInput(
                        negativeSeries(window).or(() -> sizeDoubt).or(objectives::doubt)))
                .and(answers.quality())),
        Levels.of(window, read.answers().usualSeconds()),
        lastKnown.allocationFor(read.query(), read.reading()),
        read.present(),
        answers,
        objectives);
  }

  private static Optional<String> negativeSeries(MetricsWindow window) {
    return window.negative().stream()
        .findFirst()
        .map(series -> "the series %s is negative".formatted(series.metrics().get(0).key()));
  }

  /**
   * The measured load and the size of a replica, without gaps.
   *
   * @param load the request rate
   * @param levels current values of the other series that add to the demand
   * @param allocation size of one replica
   * @param present the series that Prometheus has
   * @param answers the conclusion from the response time
   * @param objectives latency and error budget of the team
   */
  public record CollectedLoad(
      Load load,
      Levels levels,
      Allocation allocation,
      Set<Series> present,
      OverloadDetector.Finding answers,
      Objectives objectives) {

    /**
     * The request rate on a regular grid.
     *
     * @param grid time of each value
     * @param requestsPerSecond at least 1 value, oldest first, with gaps filled
     * @param samples the measured values, {@code NaN} for a gap
     * @param past history and calendar
     * @param quality of the request rate, and of the other inputs that go with it
     */
    public record Load(
        TimeGrid grid,
        double[] requestsPerSecond,
        double[] samples,
        ForecastTask.Past past,
        DataQuality quality) {

      /** Creates a load that was measured as a whole. */
      public Load(
          TimeGrid grid, double[] requestsPerSecond, double[] samples, ForecastTask.Past past) {
        this(grid, requestsPerSecond, samples, past, DataQuality.COMPLETE);
      }

      /** Returns the grid step, seconds. */
      public int stepSeconds() {
        return grid.stepSeconds();
      }

      /** Returns the share of values that were filled, 0 to 1. */
      public double gapRatio() {
        return (double) (samples.length - new LoadWindow(grid, samples).observations())
            / samples.length;
      }

      /** Returns the newest rate, requests per second. */
      public double latest() {
        return requestsPerSecond[requestsPerSecond.length - 1];
      }
    }

    public CollectedLoad {
      present = Set.copyOf(present);
    }
  }

  /** Port: reads signals and nodes for the engines that need them. */
  public interface Sensing {

    /** Reads nothing. */
    Sensing NOTHING =
        (request, needs, now) -> CompletableFuture.completedStage(ClusterSignals.NONE);

    /** Reads the needed values. Never fails: a value that cannot be read is missing. */
    CompletionStage<ClusterSignals> read(PlanRequest request, Set<Need> needs, Instant now);

    /** Reads them, unless the signals are known already. */
    default CompletionStage<ClusterSignals> read(
        PlanRequest request, Set<Need> needs, Instant now, Optional<SignalReading> known) {
      return read(request, needs, now);
    }

    /**
     * Reads the mean processor use of the replicas, percent of their allocation. Never fails: a
     * value that cannot be read is empty.
     */
    default CompletionStage<OptionalDouble> processorPercent(PlanRequest request, Instant now) {
      return CompletableFuture.completedStage(OptionalDouble.empty());
    }

    /** Returns the count of the last answer; 0 if it is not known. */
    default int lastCount(ScalingTarget target) {
      return 0;
    }

    /** Returns the limits of a request, narrowed by the policy file. */
    default Limits limits(PlanRequest request) {
      return request.counts().limits();
    }
  }
}
