package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.outcomes.Abandonment;
import io.productify.optimizer.learn.outcomes.Interval;
import io.productify.optimizer.learn.outcomes.Intervals;
import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.outcomes.WindowMeans;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.Optional;

/**
 * Measures the requests since the last plan, and the replicas that served them.
 *
 * @param outcomes empty if they are not new, or could not be read
 * @param requests empty also if they cannot be true
 */
record NewestInterval(
    Optional<Outcomes> outcomes,
    Optional<Interval> requests,
    Intervals intervals,
    StartupTime startup,
    Abandonment abandonment) {

  /**
   * Beside a load of this multiple, counted requests lack late or lost samples. They then stand for
   * the missing ones.
   */
  private static final double INCOMPLETE = 1.5;

  /** No count falls if the errors have not been read for this time. */
  private static final int STALE_SECONDS = 120;

  /** The input of a measurement. */
  record Source(
      MetricsWindow window, Optional<Outcomes> outcomes, double usualSeconds, int coldSeconds) {}

  static NewestInterval of(PlanningContext context, Learned learned, Source source) {
    TimeGrid grid = source.window.grid();
    Intervals known =
        context.request().reported().rollingOut()
            ? learned.intervals().rollingOut(grid.endEpochSecond())
            : learned.intervals();
    int seconds = known.newSeconds(grid, context.time());
    Optional<Outcomes> outcomes =
        source
            .outcomes
            .filter(
                read -> seconds > 0 && !source.window.quality().has(DataQuality.Defect.UNCONFIRMED))
            .filter(read -> !new WindowMeans(source.window).miss(read.rates(), seconds));
    int running = context.request().counts().current();
    int typed =
        context.parameters().isStartupTyped()
            ? context.parameters().startupDelaySteps() * context.horizon().stepSeconds()
            : 0;
    StartupTime startup =
        outcomes
            .map(read ->
                learned
                    .startup()
                    .after(running, read.replicas(), context.now().getEpochSecond(), typed))
            .orElse(learned.startup());
    int serving =
        startup.serving(
            running, outcomes.map(Outcomes::replicas).orElse(Outcomes.Replicas.UNKNOWN));
    // Without outcomes no count is dropped, because the next ones will cover this time.
    int kept =
        outcomes
            .map(read -> Math.max(seconds, read.spanSeconds()) + source.coldSeconds)
            .orElse(Integer.MAX_VALUE);
    Intervals counted =
        seconds > 0 ? known.counting(serving, grid.endEpochSecond(), kept, context.time()) : known;
    if (outcomes.isEmpty()) {
      return new NewestInterval(
          outcomes,
          Optional.empty(),
          source.outcomes.isPresent() ? counted : counted.unread(context.time()),
          startup,
          learned.abandonment());
    }
    Intervals read =
        counted.read(
            grid.endEpochSecond() - seconds,
            grid.endEpochSecond(),
            context.time(),
            context.parameters().serviceLevelWindowDays());
    return new NewestInterval(outcomes, Optional.empty(), read, startup, learned.abandonment())
        .measured(source, seconds);
  }

  private NewestInterval measured(Source source, int seconds) {
    Outcomes read = outcomes.orElseThrow();
    Outcomes.Rates rates = read.rates();
    WindowMeans means = new WindowMeans(source.window);
    if (!means.allow(rates)) {
      return this;
    }
    long end = intervals.untilEpochSecond();
    long begin = end - Math.max(seconds, read.spanSeconds());
    ServingReplicas serving = intervals.serving().since(begin);
    // Within one step, replicas go at its beginning and come at its end.
    int most =
        read.spanSeconds() <= source.window.grid().stepSeconds()
            ? serving.fewest()
            : serving.most();
    double load = means.of(Series.REQUEST_RATE, seconds);
    double responseSeconds = means.of(Series.RESPONSE_TIME, seconds);
    Abandonment left = abandonment.after(rates, seconds, responseSeconds / source.usualSeconds);
    double work = Math.max(0, Math.min(rates.withoutWork(), load - rates.accepted()));
    double counted = rates.accepted() + work + rates.refused();
    double scale = counted > 0 && load > INCOMPLETE * counted ? load / counted : 1;
    Interval interval =
        new Interval(
            end,
            seconds,
            load,
            serving.fewest(),
            serving.areKnownSince(begin) && source.window.quality().measuresLoad() ? most : 0,
            responseSeconds,
            scale * (rates.accepted() + work) + rates.failedAtCallers(),
            scale * (rates.failed() + left.bad() / seconds) + rates.failedAtCallers(),
            read.slowShare(),
            scale * rates.refused());
    return new NewestInterval(outcomes, Optional.of(interval), intervals, startup, left);
  }

  /** Returns a span that is judged alone, by the usual share of the abandoned requests. */
  Interval alone(Outcomes read, int seconds) {
    Outcomes.Rates rates = read.rates();
    return new Interval(
        0,
        seconds,
        0,
        0,
        0,
        0,
        rates.accepted() + rates.failedAtCallers(),
        rates.failed() + rates.failedAtCallers() + abandonment.badOf(rates, seconds) / seconds,
        read.slowShare(),
        rates.refused());
  }

  /** The first outcomes are from before the promise. */
  boolean isPromised() {
    return intervals.untilEpochSecond() != intervals.firstEpochSecond();
  }

  DataQuality staleness(MetricsWindow window) {
    boolean stale =
        window.level(Series.REQUEST_RATE).orElse(0.0) > 0
            && Math.abs(window.grid().endEpochSecond() - intervals.untilEpochSecond())
                > Math.max(STALE_SECONDS, window.grid().stepSeconds());
    return DataQuality.ofInput(Optional.of("the errors could not be read").filter(why -> stale));
  }
}
