package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.headroom.Measurement;
import io.productify.optimizer.learn.outcomes.Abandonment;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.Refusals;
import io.productify.optimizer.learn.outcomes.UnansweredRequests;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToDoubleFunction;

/**
 * The outcomes of one plan as the clients saw them: which requests were load, and which were bad.
 */
final class JudgedOutcomes {

  /**
   * More requests than this multiple of the highest load are no burst, but a false sample or a
   * whole counter under new labels.
   */
  private static final double IMPOSSIBLE = 20;

  private final CountedRequests counted;
  private final Refusals refusals;
  private final Refusals.Conditions conditions;
  private final List<Interval> judged = new ArrayList<>();
  private Abandonment abandonment;
  private OptionalLong mistakenSince = OptionalLong.empty();
  private Optional<Interval> newest = Optional.empty();

  /**
   * The time that outcomes add to the known ones, and its replicas.
   *
   * @param most 0 if the counts or the load are not known
   */
  record Span(int seconds, int fewest, int most) {}

  JudgedOutcomes(CountedRequests counted, Refusals.Conditions conditions) {
    this.counted = counted;
    this.conditions = conditions;
    this.refusals = counted.state().unanswered().refusals().copy();
    this.abandonment = counted.state().unanswered().abandonment();
    judged.addAll(refusals.expire(counted.grid().endEpochSecond(), conditions));
  }

  /**
   * Judges the newest outcomes. Their load and response time are those of the window, which knows
   * of missing reporters.
   */
  void add(Outcomes read, Span span, double usualSeconds) {
    Outcomes.Rates rates = read.rates();
    double load = mean(Series.REQUEST_RATE, span.seconds());
    double responseSeconds = mean(Series.RESPONSE_TIME, span.seconds());
    double highest =
        counted.window().column(Series.REQUEST_RATE).stream()
            .flatMapToDouble(Arrays::stream)
            .filter(Double::isFinite)
            .max()
            .orElse(0);
    if (rates.accepted() > IMPOSSIBLE * (1 + highest)) {
      return;
    }
    abandonment = abandonment.after(rates, span.seconds(), responseSeconds / usualSeconds);
    double work = Math.max(0, Math.min(rates.withoutWork(), load - rates.accepted()));
    Interval now =
        new Interval(
            counted.grid().endEpochSecond(),
            span.seconds(),
            load,
            span.fewest(),
            span.most(),
            responseSeconds,
            rates.accepted() + work + rates.failedAtCallers(),
            rates.failed() + rates.failedAtCallers() + abandonment.bad() / span.seconds(),
            read.slowShare(),
            rates.refused());
    Refusals.Judged result = refusals.judge(now, conditions);
    judged.addAll(result.intervals());
    mistakenSince = result.mistakenSince();
    newest =
        Optional.of(now.withRefused(now.refused() - Math.min(now.refused(), refusals.limited())));
  }

  /** Takes outcomes that were judged and booked before, only to describe them. */
  void repeat(Outcomes read) {
    Outcomes.Rates rates = read.rates();
    newest =
        Optional.of(
            new Interval(
                0,
                0,
                0,
                0,
                0,
                0,
                rates.accepted(),
                bad(rates, abandonment, read.spanSeconds()),
                read.slowShare(),
                Math.max(0, rates.refused() - refusals.limited())));
  }

  private static double bad(Outcomes.Rates rates, Abandonment usual, int seconds) {
    return rates.failed() + rates.failedAtCallers() + usual.badOf(rates, seconds) / seconds;
  }

  /** Returns the mean of the newest points; while they are late, the last known value; else 0. */
  private double mean(Series series, int seconds) {
    double[] values = MetricsWindow.filled(counted.window().column(series).orElse(new double[1]));
    int points = Math.max(1, Math.min(values.length, seconds / counted.grid().stepSeconds()));
    return Math.max(
        0, Arrays.stream(values, values.length - points, values.length).average().orElse(0));
  }

  /** Returns the newest interval, also with refusals whose cause is open. */
  Optional<Interval> newest() {
    return newest;
  }

  /** Returns the intervals whose bad requests have become known, in order. */
  List<Interval> judged() {
    return judged;
  }

  /** Tells whether a rate limiter has turned out to be what was taken for an overload. */
  boolean wasMistaken() {
    return mistakenSince.isPresent();
  }

  Refusals refusals() {
    return refusals;
  }

  /** Returns the requests to book. A trial may end, and book its requests, without any. */
  Optional<Measurement.Requests> requests(double lost) {
    Optional<Interval> booked = newest.filter(this::isPromised);
    ToDoubleFunction<ToDoubleFunction<Interval>> total =
        rate -> booked.stream().mapToDouble(now -> now.seconds() * rate.applyAsDouble(now)).sum();
    double shed =
        judged.stream()
            .filter(this::isPromised)
            .mapToDouble(each -> each.seconds() * each.refused())
            .sum();
    return Optional.of(
            new Measurement.Requests(
                0,
                total.applyAsDouble(Interval::requests) + shed,
                total.applyAsDouble(Interval::bad) + shed,
                total.applyAsDouble(now -> now.requests() * now.slowShare()),
                lost))
        .filter(any -> booked.isPresent() || lost + shed > 0);
  }

  /** The first outcomes are from before the promise, also if their verdict comes later. */
  private boolean isPromised(Interval interval) {
    long first = counted.known().firstEpochSecond();
    return interval.seconds() > 0 && first > 0 && interval.endEpochSecond() != first;
  }

  /** Returns the requests of an earlier span, by what is usual now. */
  Measurement.Requests backfill(Outcomes read, Outcomes.Span span) {
    Outcomes.Rates rates = read.rates();
    double shed = refusals.bad(rates.refused(), conditions);
    return new Measurement.Requests(
        span.ageSeconds(),
        span.seconds() * (rates.accepted() + rates.failedAtCallers() + shed),
        span.seconds() * (bad(rates, abandonment, span.seconds()) + shed),
        span.seconds() * rates.accepted() * read.slowShare(),
        0);
  }

  UnansweredRequests next() {
    return new UnansweredRequests(
        refusals,
        abandonment,
        counted
            .state()
            .unanswered()
            .shed()
            .after(new Refusals.Judged(judged, mistakenSince), counted.grid()));
  }
}
