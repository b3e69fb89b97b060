package io.productify.optimizer.simulation.prometheus;

import static io.productify.optimizer.simulation.prometheus.Scrapes.ABANDONED;
import static io.productify.optimizer.simulation.prometheus.Scrapes.FAILED;
import static io.productify.optimizer.simulation.prometheus.Scrapes.NOT_FOUND;
import static io.productify.optimizer.simulation.prometheus.Scrapes.REFUSED;
import static io.productify.optimizer.simulation.prometheus.Scrapes.REQUESTS;

import io.productify.optimizer.simulation.prometheus.QueryResults.Result;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.LongToDoubleFunction;
import java.util.stream.IntStream;

/** The results of the queries for the requests of a span by their status. */
record StatusResults(Scrapes scrapes) {

  /** Follows the queries of {@code Increase}. */
  List<Result> newest(NamedQuery query) {
    int age = (int) query.number("ms] offset (\\d+)s");
    int scrape = (int) (query.number("\\[(\\d+)ms]") + 1) / 1000;
    int seconds = (int) query.number("\\ds] offset (\\d+)s") - age;
    int memory = query.span();
    return scrapes.setup().coarse()
        ? byRates(seconds)
        : byStatus(counter ->
            at ->
                scrapes.sum(proxy -> {
                  TimeSeries series = proxy[counter];
                  return IntStream.range(0, 3)
                      .filter(late -> !Double.isNaN(series.last(at - age, (late + 1) * scrape - 1)))
                      .mapToDouble(late ->
                          series.at(at - age)
                              - series.last(at - age - seconds - (long) late * scrape, memory))
                      .filter(Double::isFinite)
                      .findFirst()
                      .orElseGet(() ->
                          series.at(at - age)
                              - series.range(at - age, seconds).min().orElse(Double.NaN));
                }));
  }

  List<Result> byRates(int span) {
    return byStatus(counter -> at -> span * scrapes.rate(counter, at, span));
  }

  private List<Result> byStatus(IntFunction<LongToDoubleFunction> of) {
    // A trace without recorded errors has no status at all.
    LongToDoubleFunction answered =
        at ->
            of.apply(REQUESTS).applyAsDouble(at)
                - of.apply(FAILED).applyAsDouble(at)
                - of.apply(ABANDONED).applyAsDouble(at);
    IntFunction<LongToDoubleFunction> known =
        counter ->
            at ->
                Double.isNaN(of.apply(FAILED).applyAsDouble(at))
                    ? Double.NaN
                    : of.apply(counter).applyAsDouble(at);
    return List.of(
        result("200", answered),
        result("500", of.apply(FAILED)),
        result("499", known.apply(ABANDONED)),
        result("429", known.apply(REFUSED)),
        result("404", known.apply(NOT_FOUND)));
  }

  private Result result(String code, LongToDoubleFunction value) {
    return new Result(
        Map.of(scrapes.setup().inside() ? "status" : "code", code, "candidate", "0"), value);
  }
}
