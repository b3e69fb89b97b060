package io.productify.optimizer.planning;

import io.productify.optimizer.demand.DemandModel;
import io.productify.optimizer.demand.DemandModel.Levels;
import io.productify.optimizer.engine.Engine.Need;
import io.productify.optimizer.engine.Limits;
import io.productify.optimizer.engine.PlanProblem.Senses;
import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.HistoryMemory;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.LastKnown;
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
import io.productify.optimizer.metrics.TimeGrid;
import io.productify.optimizer.planning.Evaluation.Stage;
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
public record Observation(
    Sources sources, ReadingRules rules, LastKnown lastKnown, Defaults defaults) {

  /**
   * The sources of a reading.
   *
   * @param windows the recent load, read for every request
   * @param histories the load of the last weeks, cached
   * @param calendars the calendar of an application, by its name
   * @param senses signals and nodes
   * @param objectives latency and error budget of the team
   */
  public record Sources(
      MetricsSource windows,
      HistoryMemory histories,
      Function<String, LocalCalendar> calendars,
      Sensing senses,
      Objectives.Source objectives) {

    /** Creates sources without objectives. */
    public Sources(
        MetricsSource windows,
        HistoryMemory histories,
        Function<String, LocalCalendar> calendars,
        Sensing senses) {
      this(windows, histories, calendars, senses, Objectives.Source.NONE);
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
   * @param evaluation the request
   * @param observed the load; empty if the engine does not use it
   * @param senses signals and nodes; empty if the engine does not use them
   */
  record Reading(Evaluation evaluation, Optional<Observed> observed, Senses senses) {}

  /** Reads the load, signals and nodes that the engine needs, and the calendar. */
  CompletionStage<Reading> read(Evaluation asked) {
    Evaluation evaluation = limited(asked);
    Set<Need> needs = evaluation.engine().needs();
    Instant now = evaluation.stamp().now();
    CompletionStage<Senses> senses =
        Set.of(Need.LOAD).containsAll(needs)
            ? CompletableFuture.completedStage(Senses.NONE)
            : sources.senses().read(evaluation.request(), needs, now);
    CompletionStage<Optional<Observed>> load =
        needs.contains(Need.LOAD)
            ? load(evaluation)
                .thenApply(Optional::of)
                .exceptionallyCompose(failure -> withoutLoad(evaluation, failure))
            : CompletableFuture.completedStage(Optional.empty());
    // If the load cannot be read, the request fails at once, without waiting for the signals.
    return load.thenCompose(
            observed ->
                senses.thenApply(
                    sensed ->
                        new Reading(
                            observed.isPresent()
                                ? evaluation
                                : evaluation.withoutLoad(hasLostItsLoad(evaluation)),
                            observed,
                            sensed)))
        .whenComplete((reading, failure) -> evaluation.timer().enter(Stage.QUEUE));
  }

  /** Applies the limits of calendar and schedule, and restores a count that a deploy has reset. */
  private Evaluation limited(Evaluation asked) {
    PlanRequest request = asked.request();
    LocalCalendar calendar = sources.calendars().apply(request.target().name());
    Limits limits =
        calendar.events().isEmpty() && asked.parameters().schedule().isEmpty()
            ? Limits.NONE
            : CalendarLimits.of(calendar, asked);
    int restored =
        request.reported().countReset() ? sources.senses().lastCount(request.target()) : 0;
    // A caller with signals leaves the limits that it does not name to the policy file.
    Evaluation bounded =
        request.reported().signals().isPresent()
            ? asked.within(sources.senses().limits(request))
            : asked;
    return bounded.withCalendarLimits(new Limits(limits.clamp(restored), limits.max()));
  }

  /** Tells whether replicas may be the headroom of a promise, which only the load can explain. */
  private boolean hasLostItsLoad(Evaluation evaluation) {
    return evaluation.engine().needs().contains(Need.LOAD)
        && evaluation.parameters().serviceLevel() > 0
        && lastKnown.responseTimeSeconds(evaluation.request().target().app()).isPresent();
  }

  /** Goes on without the load if the engine can plan from the caller's signals alone. */
  private static CompletionStage<Optional<Observed>> withoutLoad(
      Evaluation evaluation, Throwable failure) {
    boolean bySignals =
        failure.getCause() instanceof MetricsUnavailableException
            && evaluation.request().reported().signals().isPresent()
            && evaluation.engine().standIn().isPresent();
    return bySignals
        ? CompletableFuture.completedStage(Optional.empty())
        : CompletableFuture.failedStage(failure);
  }

  CompletionStage<Observed> load(Evaluation evaluation) {
    PlanRequest request = evaluation.request();
    Instant now = evaluation.stamp().now();
    MetricsQuery query =
        new MetricsQuery(request.target(), request.counts().current(), now, size(evaluation));
    CompletionStage<MetricsReading> window = sources.windows().read(query);
    CompletionStage<LoadHistory> history = sources.histories().history(request.target(), now);
    CompletionStage<Objectives> objectives =
        sources.objectives().read(request.target(), evaluation.parameters().latencySeconds(), now);
    // If the window cannot be read, the request fails at once, without waiting for the history.
    return window
        .thenApply(reading -> admitted(evaluation, query, reading))
        .thenCompose(
            read ->
                finding(evaluation, read.answers())
                    .thenCompose(
                        answers ->
                            history.thenCombine(
                                objectives, (past, own) -> observed(read, past, answers, own))));
  }

  private static Size size(Evaluation evaluation) {
    if (evaluation.request().reported().allocation().isPresent()) {
      return Size.REPORTED;
    }
    return evaluation.parameters().capacityPerReplica(1).isPresent()
        ? Size.OPTIONAL
        : Size.REQUIRED;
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
      MetricsQuery query, MetricsReading reading, Set<Series> present, Answers answers) {}

  private Admitted admitted(Evaluation evaluation, MetricsQuery query, MetricsReading reading) {
    PlanRequest request = evaluation.request();
    MetricsWindow joined =
        request
            .check()
            .samples()
            .joinedTo(reading.window(), request.target().identity(), defaults.requestRateMetric());
    MetricsReading admitted =
        rules.admit(
            query, reading.with(joined, request.reported().allocation().or(reading::allocation)));
    if (joined.doubt().isEmpty()) {
      lastKnown.remember(request.target(), admitted);
    }
    return new Admitted(
        query, admitted, reading.window().present(), answers(evaluation, admitted.window()));
  }

  private Answers answers(Evaluation evaluation, MetricsWindow window) {
    double usual =
        lastKnown
            .responseTimeSeconds(evaluation.request().target().app())
            .or(() -> window.level(Series.RESPONSE_TIME).filter(seconds -> seconds > 0))
            .orElse(defaults.responseTimeSeconds());
    return Answers.of(evaluation, window, usual, usual * defaults.requestWeight());
  }

  /** Reads the processor use of the replicas, but only if requests may be waiting. */
  private CompletionStage<Answers.Finding> finding(Evaluation evaluation, Answers answers) {
    return answers.mayWait(evaluation, lastKnown)
        ? sources
            .senses()
            .processorPercent(evaluation.request(), evaluation.stamp().now())
            .thenApply(percent -> answers.waiting(evaluation, percent, lastKnown))
        : CompletableFuture.completedStage(answers.withoutWaiting(evaluation, lastKnown));
  }

  private Observed observed(
      Admitted read, LoadHistory history, Answers.Finding answers, Objectives objectives) {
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
    return new Observed(
        new Observed.Load(
            window.grid(),
            MetricsWindow.filled(samples),
            samples,
            past,
            window.doubt(),
            answers.lowerBound()),
        Levels.of(window, read.answers().usualSeconds()),
        lastKnown.allocationFor(read.query(), read.reading()),
        read.present(),
        answers,
        objectives,
        window.doubt().or(() -> negativeSeries(window)).or(() -> sizeDoubt).or(objectives::doubt));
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
   * @param doubt why there may be more work than this, in requests or in another series; empty if
   *     there is no doubt
   */
  public record Observed(
      Load load,
      Levels levels,
      Allocation allocation,
      Set<Series> present,
      Answers.Finding answers,
      Objectives objectives,
      Optional<String> doubt) {

    /**
     * The request rate on a regular grid.
     *
     * @param grid time of each value
     * @param requestsPerSecond at least 1 value, oldest first, with gaps filled
     * @param samples the measured values, {@code NaN} for a gap
     * @param past history and calendar
     * @param doubt why there may be more requests than this; empty if there is no doubt
     * @param lowerBound whether the replicas seem to be overloaded, so that more requests may be
     *     waiting than are answered
     */
    public record Load(
        TimeGrid grid,
        double[] requestsPerSecond,
        double[] samples,
        ForecastTask.Past past,
        Optional<String> doubt,
        boolean lowerBound) {

      /** Creates a load that was measured as a whole. */
      public Load(
          TimeGrid grid, double[] requestsPerSecond, double[] samples, ForecastTask.Past past) {
        this(grid, requestsPerSecond, samples, past, Optional.empty(), false);
      }

      /** Tells whether this is the whole load, so that forecasts can be compared with it. */
      public boolean isWhole() {
        return doubt.isEmpty() && !lowerBound;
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

    public Observed {
      present = Set.copyOf(present);
    }
  }

  /** Port: reads signals and nodes for the engines that need them. */
  public interface Sensing {

    /** Reads nothing. */
    Sensing NOTHING = (request, needs, now) -> CompletableFuture.completedStage(Senses.NONE);

    /** Reads the needed values. Never fails: a value that cannot be read is missing. */
    CompletionStage<Senses> read(PlanRequest request, Set<Need> needs, Instant now);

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
