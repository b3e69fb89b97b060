package io.productify.optimizer.learn.latency;

import static io.productify.optimizer.forecast.LocalCalendar.DAY_SECONDS;
import static io.productify.optimizer.forecast.LocalCalendar.HOUR_SECONDS;

import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.Slowness;
import io.productify.optimizer.load.TimeGrid;
import java.util.DoubleSummaryStatistics;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The usual response time of an application: the mean over most of its requests in the last days.
 *
 * <p>The response time tells how much work a request is, unless answers are suddenly much slower or
 * much faster. So requests that take more than twice or less than half of the usual time do not
 * change it. They are counted apart. When they are the majority, theirs is the usual response time.
 *
 * <p>Requests count half as much each day. With a steady load, a slower release is therefore the
 * usual case after one day. Failed requests are fast and are tried again, so faster answers count
 * as if there were no more of them than usual.
 *
 * @param usual the requests with the usual response time
 * @param other the largest group of the others
 * @param epochSecond time of the newest sample that was counted; 0 for a restored response time,
 *     whose number of requests is unknown
 */
public record LatencyBaseline(Requests usual, Requests other, long epochSecond) {

  /** With fewer samples, no response time is called usual. */
  private static final int MIN_SAMPLES = 5;

  /** Failed requests are repeated less often; more of them are requests of another kind. */
  private static final double MAX_REPEATED = 20;

  /** The seconds of a steady load that count, if they count half as much each day. */
  private static final double LASTING_SECONDS = DAY_SECONDS / Math.log(2);

  /**
   * Requests with similar response times.
   *
   * @param seconds their mean response time
   * @param count their number, in which earlier ones count less
   * @param lastedSeconds the time in which they came, in which earlier times count less
   */
  public record Requests(double seconds, double count, double lastedSeconds) {

    private static final Requests NONE = new Requests(0, 0, 0);

    private boolean resemble(double responseSeconds) {
      return responseSeconds <= Slowness.FACTOR * seconds
          && responseSeconds >= seconds / Slowness.FACTOR;
    }

    private Requests plus(Requests more) {
      double all = count + more.count;
      return new Requests(
          seconds + (more.seconds - seconds) * more.count / all,
          all,
          lastedSeconds + more.lastedSeconds);
    }

    private Requests times(double share) {
      return new Requests(seconds, count * share, lastedSeconds * share);
    }

    /** Returns these requests without repetitions, if they are much faster than the usual ones. */
    private Requests withoutRepetitions(Requests usual) {
      double most = usual.count / usual.lastedSeconds * lastedSeconds;
      boolean fast = seconds < usual.seconds / Slowness.FACTOR;
      return fast && count > most && count <= MAX_REPEATED * most
          ? new Requests(seconds, most, lastedSeconds)
          : this;
    }
  }

  /**
   * Returns the response time of most requests in a window; empty if there are too few samples.
   *
   * <p>Other response times need as long to replace it as it has lasted. It is taken to have lasted
   * for an hour, or for days if the window has samples of an hour.
   */
  public static Optional<LatencyBaseline> of(MetricsWindow window) {
    long samples = answered(window).getCount();
    if (samples < MIN_SAMPLES) {
      return Optional.empty();
    }
    double lasted = (double) samples * window.grid().stepSeconds();
    LatencyBaseline nothing = new LatencyBaseline(Requests.NONE, Requests.NONE, 0);
    double seconds = nothing.counting(window).seconds();
    return Optional.of(
        lasting(seconds, window, lasted < HOUR_SECONDS ? HOUR_SECONDS : LASTING_SECONDS));
  }

  /** Returns a response time that was saved before a restart, or by another instance. */
  public static LatencyBaseline restored(double seconds) {
    return new LatencyBaseline(new Requests(seconds, 0, 0), Requests.NONE, 0);
  }

  /** Returns a response time that requests like those of a window have had for some time. */
  private static LatencyBaseline lasting(double seconds, MetricsWindow window, double forSeconds) {
    return new LatencyBaseline(
        new Requests(seconds, answered(window).getAverage() * forSeconds, forSeconds),
        Requests.NONE,
        window.grid().endEpochSecond());
  }

  /** Returns the request rates above 0 that have a response time. */
  private static DoubleSummaryStatistics answered(MetricsWindow window) {
    double[] seconds = samples(window, Series.RESPONSE_TIME);
    double[] rates = samples(window, Series.REQUEST_RATE);
    return IntStream.range(0, rates.length)
        .filter(i -> seconds[i] > 0 && rates[i] > 0)
        .mapToDouble(i -> rates[i])
        .summaryStatistics();
  }

  private static double[] samples(MetricsWindow window, Series series) {
    return window.column(series).orElseGet(() -> new double[window.grid().length()]);
  }

  /** Returns the usual response time, seconds per request. */
  public double seconds() {
    return usual.seconds;
  }

  /** Returns the usual response time after the new samples of a window. */
  public LatencyBaseline after(MetricsWindow window) {
    if (epochSecond > 0) {
      return counting(window);
    }
    boolean answers = answered(window).getCount() > 0;
    return answers ? lasting(usual.seconds, window, LASTING_SECONDS) : this;
  }

  private LatencyBaseline counting(MetricsWindow window) {
    TimeGrid grid = window.grid();
    double[] seconds = samples(window, Series.RESPONSE_TIME);
    double[] rates = samples(window, Series.REQUEST_RATE);
    LatencyBaseline counted = this;
    for (int i = Math.max(0, grid.nearestIndex(epochSecond) + 1); i < grid.length(); i++) {
      // Neither is true for a missing sample.
      if (seconds[i] > 0 && rates[i] > 0) {
        int step = grid.stepSeconds();
        Requests newest = new Requests(seconds[i], rates[i] * step, step);
        counted = counted.with(newest, grid.epochSecondAt(i));
      }
    }
    return counted;
  }

  /**
   * Counts requests. Those that resemble neither group reduce the smaller one, until they replace
   * it: so it ends as the most frequent of all unusual response times. A time without requests
   * counts as one day at most, so that a few requests after it do not decide alone.
   */
  private LatencyBaseline with(Requests all, long at) {
    double kept = Math.pow(0.5, Math.min(1, (double) (at - epochSecond) / DAY_SECONDS));
    Requests most = usual.times(kept);
    Requests rest = other.times(kept);
    Requests newest = all.withoutRepetitions(most);
    if (most.resemble(newest.seconds)) {
      most = most.plus(newest);
    } else if (rest.resemble(newest.seconds)) {
      rest = rest.plus(newest);
    } else if (rest.count > newest.count) {
      rest = rest.times(1 - newest.count / rest.count);
    } else {
      rest = newest;
    }
    return rest.count > most.count
        ? new LatencyBaseline(rest, most, at)
        : new LatencyBaseline(most, rest, at);
  }
}
