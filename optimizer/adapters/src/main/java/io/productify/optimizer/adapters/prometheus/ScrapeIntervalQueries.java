package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.source.Selector;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes the queries for the time between two samples of a counter. */
final class ScrapeIntervalQueries {

  private ScrapeIntervalQueries() {}

  /**
   * Returns the longest time between two samples of a counter, at little cost. It is that of the
   * last increase of a series, unless a scrape was lost there. If all series rest or are native
   * histograms it follows from the number of samples.
   */
  static String longest(Selector counter) {
    String range = PromQl.selector(counter) + "[10m]";
    // A range of Prometheus 2 includes its beginning, which would add a sample.
    Function<Selector, String> byCount =
        series -> "600 / max(count_over_time(%s[599999ms]) > 1)".formatted(PromQl.selector(series));
    // A new series fills only a short range, which then bounds the interval from above.
    Map<String, String> ranges = new TreeMap<>(Map.of("600", byCount.apply(counter)));
    Stream.of("60", "10")
        .forEach(
            seconds ->
                ranges.put(
                    seconds,
                    "%2$s / (max(count_over_time(%1$s[%2$ss]) > 1) - 1)"
                        .formatted(PromQl.selector(counter), seconds)));
    String last = "idelta(%1$s) / irate(%1$s) > 0".formatted(range);
    String ofOld =
        "%s <= 750 / count_over_time(%s) and %s offset 10m"
            .formatted(last, range, PromQl.selector(counter));
    // A young series has too few samples to show a loss, so those of its job count.
    String ofYoung =
        "%s <= on (job) group_left () 750 / max by (job) (count_over_time(%s))"
            .formatted(last, range);
    return "max(%s or %s) or min(%s)".formatted(ofOld, ofYoung, PromQl.together(ranges))
        + PromQl.nativeHistogram(counter).map(series -> " or " + byCount.apply(series)).orElse("");
  }

  /**
   * Returns the seconds between two samples of a counter: those of its last increase or, if it
   * rests or is a native histogram, the mean of the last minutes.
   *
   * @param grouping such as {@code by (service)}; empty for one number
   */
  static String shortest(Selector counter, String grouping) {
    String exact =
        "min %1$s (idelta(%2$s[10m]) / irate(%2$s[10m]) > 0)"
            .formatted(grouping, PromQl.selector(counter));
    return Stream.concat(Stream.of(counter), PromQl.nativeHistogram(counter).stream())
        .map(series -> "timestamp(%s)[10m:5s]".formatted(PromQl.selector(series)))
        .map(
            times ->
                " or min %1$s ((max_over_time(%2$s) - min_over_time(%2$s)) / changes(%2$s) > 0)"
                    .formatted(grouping, times))
        .collect(Collectors.joining("", exact, ""));
  }
}
