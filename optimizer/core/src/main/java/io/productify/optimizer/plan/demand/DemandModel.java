package io.productify.optimizer.plan.demand;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.DoubleUnaryOperator;

/**
 * Turns a forecast of requests per second into demand units.
 *
 * <pre>
 *   demand[t] = rate[t] * responseTime * w_request
 *             + queueWaiting * w_backlog + processingTime * w_processing      (one stream)
 *             + awaitingUsers * w_authentication + pendingRequests * w_activator
 * </pre>
 *
 * <p>Only the request rate is forecast. The response time is the usual one. Every other series with
 * a weight in {@link Series} adds its recent level, which is assumed to stay the same over the
 * horizon. With two streams the work of the queue is planned separately, as a {@link
 * DeferrableStream}.
 *
 * @param weights demand units per unit of a series, where they differ from the defaults
 */
public record DemandModel(Map<Series, Double> weights) {

  /** The model with the default weights. */
  public static final DemandModel DEFAULT = new DemandModel(Map.of());

  private static final Set<Series> QUEUE_WORK =
      EnumSet.of(Series.QUEUE_WAITING, Series.QUEUE_PROCESS_TIME);

  public DemandModel {
    weights = Map.copyOf(weights);
  }

  /** Returns the demand units for one unit of a series; 0 for a series without a weight. */
  public double weightOf(Series series) {
    return weights.getOrDefault(
        series, series.weight().map(Series.Weight::defaultValue).orElse(0.0));
  }

  /** Returns the demand with the work of the queue included. */
  public Demand oneStream(Forecast forecast, Levels levels) {
    return demand(forecast, levels, Set.of(), Optional.empty());
  }

  /**
   * Returns the demand with the work of the queue as a separate stream.
   *
   * @param stepSeconds length of one step, seconds
   */
  public Demand twoStream(Forecast forecast, Levels levels, int stepSeconds) {
    double perItem = weightOf(Series.QUEUE_WAITING);
    double[] arrivals = new double[forecast.horizonSteps()];
    Arrays.fill(arrivals, levels.get(Series.QUEUE_ARRIVAL_RATE) * stepSeconds * perItem);
    DeferrableStream queue =
        new DeferrableStream(arrivals, levels.get(Series.QUEUE_WAITING) * perItem);
    return demand(forecast, levels, QUEUE_WORK, Optional.of(queue));
  }

  /**
   * Returns the requests per second that one replica serves; infinite if a request takes no work.
   *
   * @param capacity demand units served by one replica
   */
  public double requestsPerSecondPerReplica(double capacity, Levels levels) {
    return capacity / workPerRequest(levels);
  }

  /** Returns the demand units of one request per second. */
  public double workPerRequest(Levels levels) {
    return levels.get(Series.RESPONSE_TIME) * weightOf(Series.REQUEST_RATE);
  }

  private Demand demand(
      Forecast forecast,
      Levels levels,
      Set<Series> plannedSeparately,
      Optional<DeferrableStream> deferrable) {
    double workPerRequest = workPerRequest(levels);
    double constant =
        Arrays.stream(Series.values())
            .filter(series -> series != Series.REQUEST_RATE && !plannedSeparately.contains(series))
            .mapToDouble(series -> levels.get(series) * weightOf(series))
            .reduce(0, Double::sum);
    DoubleUnaryOperator toDemand = rate -> Math.max(0, rate) * workPerRequest + constant;
    return new Demand(
        Arrays.stream(forecast.mean()).map(toDemand).toArray(),
        Arrays.stream(forecast.upper()).map(toDemand).toArray(),
        Arrays.stream(forecast.scenarios())
            .map(scenarios -> Arrays.stream(scenarios).map(toDemand).toArray())
            .toArray(double[][]::new),
        deferrable);
  }

  /**
   * The recent level of each load series: the mean of its last three samples.
   *
   * @param values by series; a series that is absent is not in use, and its level is 0
   */
  public record Levels(Map<Series, Double> values) {

    public Levels {
      values = Map.copyOf(values);
    }

    /**
     * Reads the levels of a window.
     *
     * @param responseTimeSeconds usual response time, seconds per request
     */
    public static Levels of(MetricsWindow window, double responseTimeSeconds) {
      Map<Series, Double> values = new EnumMap<>(Series.class);
      for (Series series : window.present()) {
        window.level(series).ifPresent(level -> values.put(series, Math.max(0, level)));
      }
      values.put(Series.RESPONSE_TIME, responseTimeSeconds);
      return new Levels(values);
    }

    /** Tells whether items enter or leave the queue. */
    public boolean queueWorks() {
      return get(Series.QUEUE_ARRIVAL_RATE) > 0 || get(Series.QUEUE_PROCESSED_RATE) > 0;
    }

    /** Tells whether the queue works, or items, logins or requests wait. */
    public boolean hasOtherWork() {
      return queueWorks()
          || get(Series.QUEUE_WAITING) > 0
          || get(Series.AUTHENTICATION_AWAITING_USERS) > 0
          || holdsRequests();
    }

    /** Tells whether an activator holds requests for the first replica. */
    public boolean holdsRequests() {
      return get(Series.ACTIVATOR_PENDING_REQUESTS) > 0;
    }

    double get(Series series) {
      return values.getOrDefault(series, 0.0);
    }
  }

  /**
   * Work to serve over the next steps, in demand units.
   *
   * @param mean expected demand for each step, at least 0
   * @param upper demand at the forecast's upper quantile
   * @param scenarios equally likely demands for each step: {@code [step][scenario]}
   * @param deferrable work of the queue, if it is planned separately
   */
  public record Demand(
      double[] mean, double[] upper, double[][] scenarios, Optional<DeferrableStream> deferrable) {

    /**
     * Returns the demand that a plan must cover: one value for each step, or several equally likely
     * ones.
     */
    public double[][] coverage(Risk risk) {
      return switch (risk) {
        case MEAN -> oneEach(mean);
        case BAND -> oneEach(upper);
        case EXPECTED -> scenarios;
      };
    }

    /**
     * Returns the demand moved one step later, with the first step repeated. A plan cannot change
     * its first step, so this gives a plan whose changes take effect in the current step.
     *
     * @throws IllegalStateException if the queue is planned separately, because the first step's
     *     arrivals would count twice
     */
    public Demand oneStepLater() {
      if (deferrable.isPresent()) {
        throw new IllegalStateException(
            "a demand with a separate queue cannot be moved to a later step");
      }
      return new Demand(later(mean), later(upper), later(scenarios), deferrable);
    }

    private static double[] later(double[] steps) {
      double[] later = steps.clone();
      System.arraycopy(steps, 0, later, 1, steps.length - 1);
      return later;
    }

    private static double[][] later(double[][] steps) {
      double[][] later = steps.clone();
      System.arraycopy(steps, 0, later, 1, steps.length - 1);
      return later;
    }

    private static double[][] oneEach(double[] values) {
      double[][] coverage = new double[values.length][];
      for (int step = 0; step < values.length; step++) {
        coverage[step] = new double[] {values[step]};
      }
      return coverage;
    }

    /** The part of the demand's distribution that a plan must cover. */
    public enum Risk {
      /** The expected demand. */
      MEAN,
      /** The upper quantile of the demand. */
      BAND,
      /** Every scenario of the forecast, weighted by its probability. */
      EXPECTED
    }

    /**
     * Queue work that may wait, in demand units.
     *
     * @param arrivals work arriving in each step, at least 0; it can be served in its own step
     * @param initialBacklog work waiting before the first step, at least 0
     */
    public record DeferrableStream(double[] arrivals, double initialBacklog) {}
  }
}
