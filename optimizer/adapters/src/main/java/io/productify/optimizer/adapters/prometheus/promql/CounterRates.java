package io.productify.optimizer.adapters.prometheus.promql;

import io.productify.optimizer.load.source.Selector;

/**
 * Writes the rates of the counters of one load, in the dialect of the store and in the load's own
 * rhythm.
 *
 * <p>A flushed counter rests for whole scrapes and then jumps. {@code rate} and {@code irate} would
 * read nothing or a multiple, so its rate is the difference over whole periods.
 *
 * @param steady whether the queries only mark a counter that is new, late or has gone back
 */
public record CounterRates(Dialect dialect, RateSpans spans, boolean steady) {

  /** A counter that goes back more often is that of changing workers. */
  public static final int RESETS_OF_RESTARTS = 2;

  /** A jump may be seen so many scrapes late. */
  private static final int LATE_SCRAPES = 3;

  /** It outweighs any count in a sum or a mean. VictoriaMetrics would drop a {@code NaN}. */
  public static final double MARK = 1e30;

  public CounterRates(Dialect dialect, RateSpans spans) {
    this(dialect, spans, false);
  }

  /** Returns an expression that gives each of some series the mark. */
  static String marking(String series) {
    return "0 * (%s) + %s".formatted(series, MARK);
  }

  /** Returns these rates for a load without native histograms. */
  public CounterRates classic() {
    return new CounterRates(dialect.classic(), spans, steady);
  }

  /**
   * Returns the rate of each series of a counter. Sum and count of a histogram are also read from a
   * native one; a series that exists in both forms counts once.
   */
  public String of(Selector counter, int spanSeconds) {
    return PromQl.classicOrNative(
        counter,
        dialect,
        series ->
            spans.isFlushed() && series.equals(counter)
                ? ofFlushed(series, spanSeconds)
                : PromQl.rate(series, spanSeconds));
  }

  /** A series that begins, ends or goes back within the span has no difference. */
  private String ofFlushed(Selector counter, int spanSeconds) {
    int seconds = Math.max(1, (spanSeconds - 1) / spans.flushSeconds()) * spans.flushSeconds();
    return "%s or %s"
        .formatted(
            difference(counter, seconds, 0), PromQl.rate(counter, seconds + spans.scrapeSeconds()));
  }

  private String difference(Selector counter, int seconds, int ageSeconds) {
    return "(%s - %s >= 0) / %d"
        .formatted(
            PromQl.last(counter, 2 * spans.scrapeSeconds(), ageSeconds),
            PromQl.last(counter, spans.memorySeconds(), ageSeconds + seconds),
            seconds);
  }

  /**
   * Returns the newest rate of each series of a counter, also after a lost scrape. A series that
   * went back has none.
   */
  public String last(Selector counter) {
    String rates = surviving(counter);
    if (spans.isFlushed()) {
      rates = "%s > (%s) or %2$s".formatted(difference(counter, spans.flushSeconds(), 0), rates);
    } else if (spans.hasSpareScrape()) {
      // The last two of many samples are noisy, and the rate of all is too low if the newest are
      // late.
      rates = "%s > (%s) or %2$s".formatted(PromQl.rate(counter, spans.seconds()), rates);
    }
    return steady ? "(%s)".formatted(rates) : "(%s) unless %s".formatted(rates, unsteady(counter));
  }

  /**
   * Returns a rate that survives a lost or late scrape. Prometheus 2 has no {@code irate} of a
   * native histogram.
   */
  public String surviving(Selector counter) {
    String classic =
        spans.isFlushed()
            ? "(%s or %s) and %s"
                .formatted(
                    difference(counter, spans.flushSeconds(), LATE_SCRAPES * spans.scrapeSeconds()),
                    difference(counter, spans.flushSeconds(), 0),
                    PromQl.last(counter, spans.memorySeconds(), 0))
            : "irate(%s[%ds])".formatted(PromQl.selector(counter), spans.memorySeconds());
    return PromQl.nativeHistogram(counter)
        .filter(histogram -> dialect.nativeHistograms())
        .map(histogram ->
            "%s or histogram_count(%s or %s)"
                .formatted(
                    classic,
                    PromQl.rate(histogram, spans.seconds()),
                    PromQl.rate(histogram, spans.memorySeconds())))
        .orElse(classic);
  }

  /** Returns the series that have just gone back, or keep doing so. */
  private String unsteady(Selector counter) {
    return "(%s or %s)".formatted(PromQl.resets(counter, spans.memorySeconds()), jumping(counter));
  }

  /** Returns the series that keep going back, as if each scrape reached another worker. */
  public String jumping(Selector counter) {
    return "resets(%s[%ds]) > %d"
        .formatted(PromQl.selector(counter), spans.jumpingSeconds(), RESETS_OF_RESTARTS);
  }

  /**
   * Returns 1 for each replica or proxy whose series all have a last rate, and 0 for the others.
   */
  public String reporters(Selector counter, Grouping grouping) {
    if (steady) {
      String count = "count " + grouping.by(PromQl.REPORTER_LABELS);
      int seconds = Math.max(spans.memorySeconds(), spans.jumpingSeconds());
      return "(%s or %s (%s) > bool 0)"
          .formatted(
              marking("%s (%s)".formatted(count, PromQl.resets(counter, seconds))),
              count,
              surviving(counter));
    }
    return "(0 * count %1$s (%3$s) or count %1$s (%2$s) > bool 0)"
        .formatted(grouping.by(PromQl.REPORTER_LABELS), surviving(counter), unsteady(counter));
  }
}
