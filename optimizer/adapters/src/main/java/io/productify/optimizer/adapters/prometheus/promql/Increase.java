package io.productify.optimizer.adapters.prometheus.promql;

import io.productify.optimizer.load.source.Selector;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Writes the exact increase of each series in a span. Unlike {@code increase}, spans in a row add
 * up to the counter: also if its samples come up to two scrapes late, or if it appears with its
 * first requests already counted.
 *
 * @param seconds the span, a multiple of the interval of the load
 * @param ageSeconds time since its end
 */
public record Increase(int seconds, int ageSeconds, CounterRates rates, Grouping grouping) {

  public static final int MAX_LATE_SCRAPES = 2;

  /**
   * Returns the increase of a counter. One that is new or fell by half has begun at 0; one of a new
   * target counts from its first sample.
   *
   * @param ofTarget series that a known target has
   */
  public String ofCounter(Selector counter, Selector ofTarget) {
    if (rates.steady()) {
      return "(last_over_time(%s[%dms]%s) - %s >= 0 or %s)"
          .formatted(
              PromQl.selector(counter),
              1000 * rates.spans().scrapeSeconds() - 1,
              offset(0),
              before(counter, 0),
              CounterRates.marking(atEnd(counter)));
    }
    return "%1$s - (%2$s <= 2 * %1$s or 0 * %3$s and %6$s %4$s or %5$s)"
        .formatted(
            atEnd(counter),
            atBegin(counter),
            recent(counter, MAX_LATE_SCRAPES),
            before(ofTarget, 0),
            "min_over_time(%s[%ds]%s)".formatted(PromQl.selector(counter), seconds, offset(0)),
            grouping.on(List.of("instance", "job")));
  }

  public String ofGauge(Selector gauge) {
    return atEnd(gauge) + " - " + atBegin(gauge);
  }

  private String atEnd(Selector series) {
    return "(%s)"
        .formatted(
            PromQl.classicOrNative(
                series, rates.dialect(), each -> PromQl.selector(each) + offset(0)));
  }

  /** A series whose newest sample is late has its span as many scrapes earlier. */
  private String atBegin(Selector series) {
    return IntStream.rangeClosed(0, MAX_LATE_SCRAPES)
        .mapToObj(late -> before(series, late) + " and " + recent(series, late))
        .collect(Collectors.joining(" or ", "(", ")"));
  }

  /** Prometheus 2 has no {@code last_over_time} of a native histogram. */
  private String before(Selector series, int lateScrapes) {
    String offset = offset(seconds + lateScrapes * rates.spans().scrapeSeconds());
    return "(%s)"
        .formatted(
            PromQl.classicOrNative(
                series,
                rates.dialect(),
                each ->
                    each.equals(series)
                        ? "last_over_time(%s[%ds]%s)"
                            .formatted(PromQl.selector(each), rates.spans().memorySeconds(), offset)
                        : PromQl.selector(each) + offset));
  }

  /** A range of Prometheus 2 includes its beginning, so this one is a millisecond shorter. */
  private String recent(Selector series, int lateScrapes) {
    int millis = 1000 * (lateScrapes + 1) * rates.spans().scrapeSeconds() - 1;
    return PromQl.eitherForm(
        series,
        rates.dialect(),
        each -> "count_over_time(%s[%dms]%s)".formatted(PromQl.selector(each), millis, offset(0)));
  }

  private String offset(int more) {
    return ageSeconds + more == 0 ? "" : " offset " + (ageSeconds + more) + "s";
  }
}
