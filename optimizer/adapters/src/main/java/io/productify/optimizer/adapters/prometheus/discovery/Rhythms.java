package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionFinder.Past;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.FlushPeriod;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.RhythmQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * The rhythm of each application's load, as its samples show it: the time between its scrapes, and
 * between its changes. Until they do, it is the configured scrape interval. Bounded and
 * thread-safe.
 */
public final class Rhythms {

  /**
   * @param shownSeconds the interval that the last reading with samples showed; 0 before it
   */
  private record Found(RateSpans spans, int shownSeconds) {

    /**
     * In a job of a few minutes, the gap of an outage looks like the interval. Rates over twice
     * that gap would lag and be too low, so a longer interval counts only when a second reading
     * shows it too.
     */
    RateSpans after(int seconds) {
      boolean unconfirmed =
          shownSeconds > 0
              && shownSeconds <= spans.scrapeSeconds()
              && seconds > spans.scrapeSeconds();
      return seconds == 0 || unconfirmed ? spans : spans.scrapedEvery(seconds);
    }
  }

  private final RateSpans assumed;
  private final Findings<String, Found> found;

  public Rhythms(PrometheusSettings settings) {
    this(settings.assumedSpans(), settings.limits().applications());
  }

  private Rhythms(RateSpans assumed, int applications) {
    this.assumed = assumed;
    this.found = new Findings<>(applications);
  }

  public RateSpans spans(String app) {
    return found.last(app).map(Found::spans).orElse(assumed);
  }

  /** Tells whether the rhythm of an application is to be read. */
  public boolean isDue(String app, Instant now) {
    return found.isDue(app, now);
  }

  /** Has the rhythm read again soon, because the rate of an application is missing or odd. */
  public void doubt(String app) {
    found.expire(app, Expiry::soon);
  }

  /** Takes note of samples that show the known rhythm, which saves its queries. */
  public void confirm(String app, Instant now) {
    found.expire(app, old -> old.isNear(now) ? Expiry.usual(app, now) : old);
  }

  /** Reads the rhythms of a batch again if one of them is due. */
  public Uni<Void> refresh(QueryApi client, List<Load> batch, Instant now) {
    List<Load> near = found.toRefresh(batch, Load::app, now);
    return near.isEmpty() ? Uni.createFrom().voidItem() : read(client, near, now);
  }

  /**
   * Returns a load with the conventions of a history, and with its rhythm. Unless plans have found
   * that, it is read at the end of the history or, if the load has no samples there, in its middle.
   */
  public Uni<Past> within(QueryApi client, Load assumedLoad, TimeGrid history) {
    return ConventionFinder.within(client, assumedLoad, history)
        .flatMap(past ->
            withRhythm(client, past.load(), past.grid()).map(load -> new Past(load, past.grid())));
  }

  private Uni<Load> withRhythm(QueryApi client, Load load, TimeGrid history) {
    if (found.last(load.app()).isPresent()) {
      return Uni.createFrom().item(load.with(load.series(), spans(load.app())));
    }
    Rhythms once = new Rhythms(assumed, 1);
    return once.readWithin(client, List.of(load), history)
        .onFailure()
        .recoverWithNull()
        .map(done -> load.with(load.series(), once.spans(load.app())));
  }

  private Uni<Void> readWithin(QueryApi client, List<Load> one, TimeGrid history) {
    Instant end = Instant.ofEpochSecond(history.endEpochSecond());
    Instant middle = Instant.ofEpochSecond(history.epochSecondAt(history.length() / 2));
    return first(client, one, end)
        .flatMap(answers ->
            RhythmQueries.scrapeSeconds(answers.get(0)).isPresent()
                ? learn(client, one, answers, end)
                : read(client, one, middle));
  }

  private Uni<Void> read(QueryApi client, List<Load> loads, Instant now) {
    return first(client, loads, now).flatMap(answers -> learn(client, loads, answers, now));
  }

  private static Uni<List<PrometheusAnswer>> first(QueryApi client, List<Load> loads, Instant now) {
    return Load.ask(
        loads,
        client.dialect(),
        RhythmQueries::first,
        (asked, named) -> client.instant(asked, named, now));
  }

  /**
   * Takes the rhythms from the answers to {@link RhythmQueries#first}. Whatever they do not tell
   * stays. Never fails.
   */
  public Uni<Void> learn(
      QueryApi client, List<Load> loads, List<PrometheusAnswer> answers, Instant now) {
    List<Load> resting = new ArrayList<>();
    for (int i = 0; i < loads.size(); i++) {
      String app = loads.get(i).app();
      RateSpans before = spans(app);
      int seconds = RhythmQueries.scrapeSeconds(answers.get(i)).orElse(0);
      // An application without samples may begin at any time, and few samples give a rough value.
      Expiry expiry =
          seconds == before.scrapeSeconds()
              ? Expiry.usual(app, now)
              : Expiry.usual(app, now).soon();
      Found known = found.last(app).orElse(new Found(before, 0));
      found.put(
          app,
          new Found(known.after(seconds), seconds == 0 ? known.shownSeconds() : seconds),
          expiry);
      if (RhythmQueries.rests(answers.get(i)) || before.isFlushed()) {
        resting.add(loads.get(i));
      }
    }
    return resting.isEmpty() ? Uni.createFrom().voidItem() : learnFlushes(client, resting, now);
  }

  private Uni<Void> learnFlushes(QueryApi client, List<Load> loads, Instant now) {
    TimeGrid grid = RhythmQueries.secondGrid(spans(loads.get(0).app()), now);
    return Load.ask(
            loads,
            client.dialect(),
            load -> RhythmQueries.of(load).second(),
            (asked, named) -> client.range(asked, named, grid))
        .invoke(answers -> {
          for (int i = 0; i < loads.size(); i++) {
            String app = loads.get(i).app();
            FlushPeriod.of(answers.get(i).series(), grid)
                .ifPresent(seconds ->
                    found.change(
                        app,
                        old -> new Found(old.spans().flushedEvery(seconds), old.shownSeconds())));
          }
        })
        .replaceWithVoid()
        .onFailure()
        .invoke(() -> loads.forEach(load -> doubt(load.app())))
        .onFailure()
        .recoverWithNull();
  }
}
