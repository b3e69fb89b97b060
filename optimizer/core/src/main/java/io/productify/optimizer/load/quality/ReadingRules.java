package io.productify.optimizer.load.quality;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricNames;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.Search;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that a reading is complete and fresh before a plan is made from it.
 *
 * <p>The request rate must be fresh and, while replicas run and no capacity is given, the
 * allocation must be known: a missing series never counts as zero. While no replica runs, nothing
 * counts requests. The activator's pending requests must then be fresh instead, and the request
 * rate is zero. Work that waits or arrives in another series may raise a count without a request
 * rate.
 */
public final class ReadingRules {

  private static final int LONGEST_STALENESS_SECONDS = 86_400;

  /** Accepted difference between the clocks of the optimizer and of Prometheus. */
  private static final int CLOCK_DIFFERENCE_SECONDS = 60;

  private static final Set<Series> OTHER_WORK =
      EnumSet.of(
          Series.QUEUE_ARRIVAL_RATE,
          Series.QUEUE_WAITING,
          Series.AUTHENTICATION_AWAITING_USERS,
          Series.ACTIVATOR_PENDING_REQUESTS);

  private final String requestRateMetric;
  private final int stalenessSeconds;

  /**
   * Sets the limits.
   *
   * @param requestRateMetric name under which Prometheus holds the counter of requests
   * @param stalenessSeconds age of the newest sample up to which a series is fresh, 1 to 86400
   *     seconds; a clock difference of up to a minute is allowed on top
   */
  public ReadingRules(String requestRateMetric, int stalenessSeconds) {
    if (stalenessSeconds < 1 || stalenessSeconds > LONGEST_STALENESS_SECONDS) {
      throw new IllegalArgumentException(
          "optimizer.staleness-seconds must be 1 to "
              + LONGEST_STALENESS_SECONDS
              + ", was "
              + stalenessSeconds);
    }
    this.requestRateMetric = requestRateMetric;
    this.stalenessSeconds = stalenessSeconds;
  }

  public String requestRateMetric() {
    return requestRateMetric;
  }

  /**
   * Returns the reading if it is complete. Odd request rates are missing in it. If no replica runs
   * and the activator has samples, the request rate is zero after its last sample.
   *
   * @throws MetricsUnavailableException naming every series that is missing or stale
   */
  public MetricsReading admit(MetricsQuery query, MetricsReading reading) {
    return admit(query, reading, false);
  }

  /**
   * Does the same for a caller that may watch the requests itself.
   *
   * @param watched whether the caller's own query would show a request, as an activator's series
   *     does
   */
  public MetricsReading admit(MetricsQuery query, MetricsReading reading, boolean watched) {
    MetricsWindow window = reading.window();
    boolean rateAnswers = isFresh(Series.REQUEST_RATE, query, window);
    boolean restsAtZero =
        query.currentReplicas() == 0
            && (watched || isFresh(Series.ACTIVATOR_PENDING_REQUESTS, query, window));
    boolean otherWorkOnly = !rateAnswers && !restsAtZero && hasOtherWork(query, window);
    List<String> missing = new ArrayList<>();
    List<String> remedies = new ArrayList<>();
    if (!rateAnswers && !restsAtZero && !otherWorkOnly) {
      missing.addAll(reading.search().map(Search::series).orElse(List.of(requestRateMetric)));
      reading.search().map(Search::remedy).ifPresent(remedies::add);
    }
    if (query.currentReplicas() > 0
        && query.size() == Size.REQUIRED
        && reading.allocation().isEmpty()) {
      missing.add(MetricNames.ALLOCS_CPU_ALLOCATED);
      missing.add(MetricNames.ALLOCS_MEMORY_ALLOCATED);
      remedies.add(
          "for the capacity of a replica set requests_per_second_per_replica in the policy, or job, group and task as in Nomad's series");
    }
    if (!missing.isEmpty()) {
      remedies.add(0, "no sample, or none in the last " + stalenessSeconds + " s, of " + missing);
      throw new MetricsUnavailableException(String.join("; ", remedies), missing);
    }
    MetricsWindow fresh = withoutStaleLevels(query, window);
    if (otherWorkOnly) {
      return reading.with(withoutRate(fresh), reading.allocation());
    }
    MetricsWindow admitted = restsAtZero ? atRest(fresh) : withoutOddRates(query, fresh);
    return admitted == window ? reading : reading.with(admitted, reading.allocation());
  }

  private boolean hasOtherWork(MetricsQuery query, MetricsWindow window) {
    return OTHER_WORK.stream()
        .filter(series -> isFresh(series, query, window))
        .anyMatch(series -> window.level(series).orElse(0.0) > 0);
  }

  /** A plan needs one request rate. It is the least one, and lowers no count. */
  private static MetricsWindow withoutRate(MetricsWindow window) {
    double[] rates = new double[window.grid().length()];
    Arrays.fill(rates, 0, rates.length - 1, Double.NaN);
    return window
        .with(Series.REQUEST_RATE, rates)
        .with(DataQuality.of(DataQuality.Defect.PARTIAL, "no request rate is measured"));
  }

  /**
   * Removes one or two request rates that are far below the others. Without replicas they stay,
   * because a rate of zero is then right at once.
   */
  private static MetricsWindow withoutOddRates(MetricsQuery query, MetricsWindow window) {
    if (query.currentReplicas() == 0) {
      return window;
    }
    double[] rates = window.column(Series.REQUEST_RATE).orElseThrow();
    double[] kept = OddSamples.removed(rates);
    return Arrays.equals(kept, rates) ? window : window.with(Series.REQUEST_RATE, kept);
  }

  /**
   * Removes stale series, because their feature is no longer in use. The response time stays, since
   * it is still right after an hour without requests.
   */
  private MetricsWindow withoutStaleLevels(MetricsQuery query, MetricsWindow window) {
    Set<Series> stale = EnumSet.noneOf(Series.class);
    for (Series series : window.present()) {
      boolean level = series != Series.REQUEST_RATE && series != Series.RESPONSE_TIME;
      if (level && !isFresh(series, query, window)) {
        stale.add(series);
      }
    }
    return stale.isEmpty() ? window : window.without(stale);
  }

  private boolean isFresh(Series series, MetricsQuery query, MetricsWindow window) {
    Optional<Long> newest = window.newestSampleEpochSecond(series);
    long allowed = (long) stalenessSeconds + CLOCK_DIFFERENCE_SECONDS;
    return newest.isPresent() && query.now().getEpochSecond() - newest.get() <= allowed;
  }

  /** Sets the request rate to zero after its last sample. */
  private static MetricsWindow atRest(MetricsWindow window) {
    double[] rate =
        window.column(Series.REQUEST_RATE).orElseGet(() -> new double[window.grid().length()]);
    for (int i = rate.length - 1; i >= 0 && Double.isNaN(rate[i]); i--) {
      rate[i] = 0;
    }
    return window.with(Series.REQUEST_RATE, rate);
  }
}
