package io.productify.optimizer.learn.resource;

import static io.productify.optimizer.load.source.ModelSeries.GROWTH_SECONDS;
import static io.productify.optimizer.load.source.ModelSeries.HUNG_SECONDS;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.IntToDoubleFunction;
import java.util.function.ToDoubleFunction;
import java.util.stream.IntStream;

/**
 * The series of some model servers. An unknown value is {@code NaN}. A replica here is one scrape
 * target; {@link Ranks} tells how many of those a caller counts as one.
 *
 * <p>A server for embeddings or ranks generates nothing. Its one output stands for a generated
 * token, and its response time for the time of that token, which grows with the batch in the same
 * way.
 */
public final class ModelWindow {
  /** No plan is made without these. */
  private static final List<Series> REQUIRED =
      List.of(Series.COMPUTED_TOKENS, Series.WAITING_REQUESTS, Series.MOST_RUNNING);

  /** The lengths of prompts vary widely, so the size of a request is a mean over this time. */
  private static final int RECENT_SECONDS = 300;

  /** The load is a mean over at most this time. */
  private static final int LOAD_SECONDS = 240;

  /** The time by which that mean lags a steady rise, and so does a forecast of it. */
  public static final int LAG_SECONDS = LOAD_SECONDS / 2;

  /** Fewer requests tell no size, so a quiet service is averaged for longer. */
  private static final double TELLING_REQUESTS = 200;

  /** Most responses with fewer tokens in the mean have no time between two of them. */
  private static final double LEAST_GENERATED = 1.5;

  /** Cold caches that cause a smaller share of the tokens are within the noise. */
  private static final double COLD_SHARE = 0.02;

  private final TimeGrid grid;
  private final double limitSeconds;
  private final boolean generates;
  private final double[] tokens;
  private final double[] generated;
  private final double[] firstTokens;
  private final double[] tokenTime;
  private final double[] firstTokenTime;
  private final double[] waiting;
  private final double[] growth;
  private final double[] hung;
  private final double[] rejected;
  private final double[] mostRunning;
  private final double[] cache;
  private final double[] replicas;
  private final double[] cached;
  private final double[] warmHitRate;

  /**
   * @param limitSeconds that of the time to the first token
   */
  public ModelWindow(MetricsWindow window, double limitSeconds) {
    this.grid = window.grid();
    this.limitSeconds = limitSeconds;
    this.tokens = column(window, Series.COMPUTED_TOKENS);
    this.firstTokens = column(window, Series.FIRST_TOKENS);
    this.firstTokenTime = column(window, Series.RESPONSE_TIME);
    this.waiting = column(window, Series.WAITING_REQUESTS);
    this.rejected = orZero(window, Series.REJECTED_REQUESTS);
    this.growth = orZero(window, Series.QUEUE_GROWTH);
    this.hung = orZero(window, Series.HUNG_REQUESTS);
    this.replicas = column(window, Series.READY_REPLICAS);
    this.cached = column(window, Series.CACHED_TOKENS);
    this.warmHitRate = column(window, Series.WARM_HIT_RATE);
    this.generates =
        sum(column(window, Series.GENERATED_TOKENS)) >= LEAST_GENERATED * sum(firstTokens);
    this.generated = generates ? column(window, Series.GENERATED_TOKENS) : firstTokens;
    this.tokenTime =
        generates || sum(firstTokenTime) == 0 ? column(window, Series.TOKEN_TIME) : firstTokenTime;
    this.cache = generates ? column(window, Series.USED_CACHE) : grid.missing();
    this.mostRunning =
        generates
            ? column(window, Series.MOST_RUNNING)
            : IntStream.range(0, grid.length()).mapToDouble(this::openInTime).toArray();
  }

  private static double sum(double[] values) {
    return Arrays.stream(values).filter(Double::isFinite).sum();
  }

  /**
   * Returns the requests that a replica may have open and still answer in time, by Little's law. No
   * slots limit those of a server that generates nothing.
   */
  private double openInTime(int i) {
    return Math.max(1, Math.ceil(firstTokens[i] * limitSeconds / replicas[i]));
  }

  /** Returns why the series of a window allow no plan; empty if they do. */
  public static Optional<String> fault(MetricsWindow window) {
    if (window.median(Series.SPLIT_SERVERS, 1).isPresent()) {
      return Optional.of(
          "separate prefill and decode pools are not supported as the load of a model: name the request counter of their proxy as the load");
    }
    return Optional.of(
            "the model servers export first tokens, but not their computed tokens or their running and waiting requests: check that Prometheus keeps all of their series")
        .filter(_ -> !window.present().containsAll(REQUIRED));
  }

  private static double[] column(MetricsWindow window, Series series) {
    return window.column(series).orElseGet(window.grid()::missing);
  }

  /** These series have no value while nothing of their kind happens. */
  private static double[] orZero(MetricsWindow window, Series series) {
    return Arrays.stream(column(window, series)).map(v -> Double.isNaN(v) ? 0 : v).toArray();
  }

  /**
   * The mean replica at one or more points.
   *
   * @param requests those of all replicas in that time
   * @param tokens computed per second
   * @param generated the part of these that is generated
   * @param prompt the tokens of a request's prompt that are computed
   * @param tokenSeconds between two tokens of a response
   * @param cache the used share of its cache
   */
  public record Point(
      double requests,
      double tokens,
      double generated,
      double prompt,
      double tokenSeconds,
      double cache) {
    boolean isMeasured() {
      return requests > 0 && tokens > 0 && generated > 0 && tokenSeconds > 0;
    }
  }

  boolean generates() {
    return generates;
  }

  TimeGrid grid() {
    return grid;
  }

  private int newest() {
    return grid.length() - 1;
  }

  /** Returns the indexes of the points after a time. */
  IntStream after(long epochSecond) {
    return IntStream.range(0, grid.length()).filter(i -> grid.epochSecondAt(i) > epochSecond);
  }

  Point at(int i) {
    return new Point(
        firstTokens[i] * grid.stepSeconds(),
        tokens[i] / replicas[i],
        generated[i] / replicas[i],
        (tokens[i] - generated[i]) / firstTokens[i],
        tokenTime[i],
        cache[i] / replicas[i]);
  }

  /**
   * Tells whether a point is measured, and the same number of replicas has reported throughout its
   * rates. A new replica reports before it gets requests, so the mean load seems to fall while the
   * token time stays, and the GPUs would seem to have more room than they have.
   */
  boolean isSettled(int i) {
    int first = i - Math.max(1, GROWTH_SECONDS / grid.stepSeconds());
    return first >= 0
        && at(i).isMeasured()
        && isWarm(i)
        && IntStream.range(first, i).allMatch(j -> replicas[j] == replicas[i]);
  }

  /**
   * Returns the tokens per second that new replicas compute although the others have them in their
   * prefix caches. That work ends within minutes, and more replicas would only add to it.
   */
  private double ofColdCaches(int i) {
    double missed = warmHitRate[i] * (tokens[i] - generated[i] + cached[i]) - cached[i];
    return missed > 0 ? missed : 0;
  }

  /**
   * Tells whether cold caches do not distort a point. A new replica that gets an equal share of the
   * requests is far slower than the others, and dominates the mean token time.
   */
  private boolean isWarm(int i) {
    return !(ofColdCaches(i) > COLD_SHARE * tokens[i]);
  }

  /** Returns the mean of the last minutes with enough requests on warm replicas. */
  Point recent() {
    List<Point> points = new ArrayList<>();
    double requests = 0;
    for (int i = newest();
        i >= 0
            && (requests < TELLING_REQUESTS
                || (newest() - i) * grid.stepSeconds() < RECENT_SECONDS);
        i--) {
      Point point = at(i);
      if (point.isMeasured() && isWarm(i)) {
        points.add(point);
        requests += point.requests();
      }
    }
    return new Point(
        requests,
        mean(points, Point::tokens),
        mean(points, Point::generated),
        points.stream().mapToDouble(point -> point.requests() * point.prompt()).sum() / requests,
        1 / mean(points, point -> 1 / point.tokenSeconds()),
        mean(points, Point::cache));
  }

  private static double mean(List<Point> points, ToDoubleFunction<Point> value) {
    return points.stream().mapToDouble(value).filter(Double::isFinite).average().orElse(Double.NaN);
  }

  double mostRunning(int i) {
    return mostRunning[i];
  }

  /**
   * Tells whether requests wait at the mean replica, and the mean first token is not on time. If
   * none is timed, Little's law gives the wait.
   */
  boolean hasBacklog(int i) {
    double wait = Double.isNaN(firstTokenTime[i]) ? waiting[i] / firstTokens[i] : firstTokenTime[i];
    return waiting[i] >= replicas[i] && firstTokens[i] > 0 && wait > limitSeconds;
  }

  /** Returns the open requests of the servers that hang. */
  public double hung() {
    return hung[newest()];
  }

  /** Returns the requests per second that fail at servers that hang, in the last seconds. */
  public double lostToHangsWithin(int seconds) {
    return meanWithin(seconds, i -> hung[i] / HUNG_SECONDS);
  }

  /** Returns the number of servers; {@code NaN} if it has changed within the last seconds. */
  double steadyReplicas(int seconds) {
    return after(grid.endEpochSecond() - seconds).allMatch(i -> replicas[i] == replicas[newest()])
        ? replicas[newest()]
        : Double.NaN;
  }

  /** Tells whether there was a backlog, also at a server that hangs, in the last seconds. */
  public boolean hadBacklog(int seconds) {
    return after(grid.endEpochSecond() - seconds).anyMatch(i -> hasBacklog(i) || hung[i] > 0);
  }

  public double waiting() {
    return waiting[newest()];
  }

  public double firstTokenSeconds() {
    return firstTokenTime[newest()];
  }

  /**
   * Returns the tokens per second that the arriving requests need on warm replicas. The noise of
   * arrivals is taken out, because a batch absorbs it, and no GPU starts in time for it.
   *
   * @param answered the first tokens per second, with those of replicas that were not scraped
   */
  public double[] work(double[] answered) {
    double[] work = new double[answered.length];
    Arrays.setAll(work, i -> Double.isNaN(answered[i]) ? Double.NaN : work(i, answered[i]));
    return AdaptiveMean.of(
        work,
        Arrays.stream(firstTokens).map(rate -> rate * grid.stepSeconds()).toArray(),
        Math.max(1, LOAD_SECONDS / grid.stepSeconds()));
  }

  private double work(int i, double answered) {
    double warm = tokens[i] - ofColdCaches(i);
    double arriving = answered + growth[i] + turnedAway(i);
    return firstTokens[i] > 0 ? warm * arriving / firstTokens[i] : warm;
  }

  /** Returns the share of the prompt tokens that warm prefix caches hold; 0 if it is not known. */
  public double warmHitRate() {
    return Arrays.stream(warmHitRate).filter(Double::isFinite).average().orElse(0);
  }

  /**
   * Returns the requests per second that never get a first token. A client that gives up is in no
   * counter, but by Little's law the waiting requests divided by their wait are all that arrive.
   * The measured wait lags a growing queue, so only an excess that lasts counts.
   */
  private double turnedAway(int i) {
    double gaveUp =
        hasBacklog(i)
            ? IntStream.rangeClosed(Math.max(0, i - 2 * GROWTH_SECONDS / grid.stepSeconds()), i)
                .mapToDouble(j ->
                    hasBacklog(j)
                        ? waiting[j] / firstTokenTime[j] - firstTokens[j] - Math.abs(growth[j])
                        : 0)
                .min()
                .orElseThrow()
            : 0;
    return rejected[i] + (gaveUp > 0 ? gaveUp : 0);
  }

  /** Returns the requests per second that were rejected or given up in the last seconds. */
  public double turnedAwayWithin(int seconds) {
    return meanWithin(seconds, this::turnedAway);
  }

  /** Returns the mean of some tokens per second in the last seconds, for one replica. */
  public double perReplica(double[] work, int seconds) {
    return meanWithin(seconds, i -> work[i] / replicas[i]);
  }

  private double meanWithin(int seconds, IntToDoubleFunction value) {
    return after(grid.endEpochSecond() - seconds).mapToDouble(value).average().orElse(Double.NaN);
  }
}
