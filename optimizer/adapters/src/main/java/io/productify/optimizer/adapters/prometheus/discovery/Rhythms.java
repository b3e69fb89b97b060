package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.promql.RateSpans;
import io.productify.optimizer.adapters.prometheus.queries.FlushPeriod;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.RhythmQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The rhythm of each application's load, as its samples show it: the time between its scrapes, and
 * between its changes. Until they do, it is the configured scrape interval. Bounded and
 * thread-safe.
 */
public final class Rhythms {

  /**
   * @param shownSeconds the interval that the last reading with samples showed; 0 before it
   */
  private record Found(RateSpans spans, Expiry expiry, int shownSeconds) {

    Found until(Expiry other) {
      return new Found(spans, other, shownSeconds);
    }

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
  private final Map<String, Found> found;

  public Rhythms(PrometheusSettings settings) {
    this(settings.assumedSpans(), settings.limits().applications());
  }

  private Rhythms(RateSpans assumed, int applications) {
    this.assumed = assumed;
    this.found = Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(applications));
  }

  public RateSpans spans(String app) {
    Found known = found.get(app);
    return known == null ? assumed : known.spans();
  }

  /** Tells whether the rhythm of an application is to be read. */
  public boolean isDue(String app, Instant now) {
    Found known = found.get(app);
    return known == null || known.expiry().isPast(now);
  }

  /** Has the rhythm read again soon, because the rate of an application is missing or odd. */
  public void doubt(String app) {
    found.computeIfPresent(app, (key, old) -> old.until(old.expiry().soon()));
  }

  /** Takes note of samples that show the known rhythm, which saves its queries. */
  public void confirm(String app, Instant now) {
    found.computeIfPresent(
        app, (key, old) -> old.expiry().isNear(now) ? old.until(Expiry.usual(app, now)) : old);
  }

  /** Reads the rhythms of a batch again if one of them is due. */
  public Uni<Void> refresh(QueryApi client, List<Load> batch, Instant now) {
    if (batch.stream().noneMatch(load -> isDue(load.app(), now))) {
      return Uni.createFrom().voidItem();
    }
    return read(
        client,
        batch.stream()
            .filter(load ->
                Optional.ofNullable(found.get(load.app()))
                    .map(known -> known.expiry().isNear(now))
                    .orElse(true))
            .toList(),
        now);
  }

  /**
   * Returns a load with its rhythm. Unless plans have found that, it is read at the end of a
   * history or, if the load has no samples there, in its middle.
   */
  public Uni<Load> within(QueryApi client, Load load, TimeGrid history) {
    Rhythms known = found.containsKey(load.app()) ? this : new Rhythms(assumed, 1);
    return (known == this
            ? Uni.createFrom().voidItem()
            : known.readWithin(client, List.of(load), history))
        .onFailure()
        .recoverWithNull()
        .map(done -> load.with(load.series(), known.spans(load.app())));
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
      Found known = found.getOrDefault(app, new Found(before, expiry, 0));
      found.put(
          app,
          new Found(known.after(seconds), expiry, seconds == 0 ? known.shownSeconds() : seconds));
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
                    found.computeIfPresent(
                        app,
                        (key, old) ->
                            new Found(
                                old.spans().flushedEvery(seconds),
                                old.expiry(),
                                old.shownSeconds())));
          }
        })
        .replaceWithVoid()
        .onFailure()
        .invoke(() -> loads.forEach(load -> doubt(load.app())))
        .onFailure()
        .recoverWithNull();
  }
}
