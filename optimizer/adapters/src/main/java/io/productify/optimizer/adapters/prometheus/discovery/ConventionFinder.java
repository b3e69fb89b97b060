package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.promql.CounterRates;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.queries.ListQuery;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Remembers the conventions and labels that the window of each application has, so that the other
 * queries ask only for these. Bounded and thread-safe.
 */
public final class ConventionFinder {

  /** A window is looked at every quarter of an hour. */
  private static final int STEP_SECONDS = 900;

  /**
   * The most points at which a history is searched. With a prime number, they fall on different
   * times of the day.
   */
  private static final int SEARCHED_POINTS = 97;

  /**
   * A load with the conventions of a history.
   *
   * @param grid the end of that history, before which the load has no series
   */
  public record Past(Load load, TimeGrid grid) {}

  /** The last sighting of a candidate, with its time. */
  private record Seen(ConventionSearch.Sighting sighting, long epochSecond) {}

  /**
   * @param seen by the candidate
   */
  private record Found(SeriesSettings series, Map<Integer, Seen> seen) {}

  private final PrometheusSettings settings;
  private final Function<String, SeriesSettings> configured;
  private final Findings<String, Found> found;

  /**
   * @param configured returns the settings of an application with all conventions
   */
  public ConventionFinder(
      PrometheusSettings settings, Function<String, SeriesSettings> configured) {
    this.settings = settings;
    this.configured = configured;
    this.found = new Findings<>(settings.limits().applications());
  }

  /**
   * Returns the settings with the conventions of the present window. While it has no series, the
   * last ones stay.
   */
  public Uni<SeriesSettings> current(QueryApi client, ScalingTarget target, Instant now) {
    if (!isDue(target, now)) {
      return Uni.createFrom().item(known(target.seriesKey()));
    }
    List<ScalingTarget> one = List.of(target);
    Uni<List<ConventionSearch.Sighting>> past =
        found
                .expiry(target.seriesKey())
                .filter(last -> last.ageSeconds(now) < STEP_SECONDS)
                .isPresent()
            ? Uni.createFrom().item(List.of())
            : inPast(
                client,
                search(client, one),
                multiples(settings.windowAt(now), STEP_SECONDS),
                PromQl::selector);
    return QueryFailure.ofAll(List.of(past, atPresent(client, one, now).map(List::getFirst)))
        .map(both -> learn(search(client, one), both.stream().flatMap(List::stream).toList(), now));
  }

  /** Tells whether the next reading of an application would search. */
  public boolean isDue(ScalingTarget target, Instant now) {
    return hasConventions(target) && found.isDue(target.seriesKey(), now);
  }

  /** Tells whether a load has conventions, and has had no series in any. */
  public boolean isUnknown(ScalingTarget target) {
    return hasConventions(target) && last(target.seriesKey()).isEmpty();
  }

  private boolean hasConventions(ScalingTarget target) {
    return settings
        .series()
        .sources()
        .named(target.identity().loadOrDefault().source())
        .isPresent();
  }

  /** Searches again for a batch if one of its members is due. */
  public Uni<Void> refresh(QueryApi client, List<ScalingTarget> batch, Instant now) {
    List<ScalingTarget> near = found.toRefresh(batch, ScalingTarget::seriesKey, now);
    if (near.isEmpty() || !hasConventions(near.get(0))) {
      return Uni.createFrom().voidItem();
    }
    return atPresent(client, near, now)
        .invoke(sightings ->
            IntStream.range(0, near.size())
                .forEach(i -> learn(search(client, List.of(near.get(i))), sightings.get(i), now)))
        .replaceWithVoid();
  }

  private Uni<List<List<ConventionSearch.Sighting>>> atPresent(
      QueryApi client, List<ScalingTarget> targets, Instant now) {
    Instant at = now.minusSeconds(settings.limits().offsetSeconds());
    List<String> asked = search(client, targets.subList(0, 1)).load().counterNames();
    return ListQuery.send(
        targets,
        part -> search(client, part).ofPresent(),
        named -> client.instant(asked, named, at));
  }

  private ConventionSearch search(QueryApi client, List<ScalingTarget> targets) {
    return ConventionSearch.of(
        LoadQueries.of(
                configured.apply(targets.get(0).app()),
                targets,
                new CounterRates(client.dialect(), settings.assumedSpans()))
            .ofSource()
            .orElseThrow());
  }

  /**
   * A candidate, or its native histograms, stay for as long as the window may have their series.
   */
  private SeriesSettings learn(
      ConventionSearch search, List<ConventionSearch.Sighting> sightings, Instant now) {
    String app = search.load().target().seriesKey();
    Map<Integer, Seen> seen = new HashMap<>(found.last(app).map(Found::seen).orElse(Map.of()));
    long oldest = settings.windowAt(now).startEpochSecond();
    seen.values().removeIf(each -> !sightings.isEmpty() && each.epochSecond() < oldest);
    sightings.forEach(each ->
        seen.merge(
            each.candidate(),
            new Seen(each, now.getEpochSecond()),
            (old, fresh) ->
                old.sighting().nativeHistograms() && !each.nativeHistograms() ? old : fresh));
    SeriesSettings series = search.narrowed(seen.values().stream().map(Seen::sighting).toList());
    found.put(app, new Found(series, Map.copyOf(seen)), Expiry.usual(app, now));
    return series;
  }

  /**
   * Returns a load with the conventions of a history, and the part of that in which it has series.
   * The store evaluates dozens of selectors at each point, also where it has no samples. So only
   * some points are searched, and all samples only before the first of them with series.
   */
  static Uni<Past> within(QueryApi client, Load load, TimeGrid grid) {
    ConventionSearch search =
        load.queries(client.dialect()).ofSource().map(ConventionSearch::of).orElse(null);
    if (search == null) {
      return Uni.createFrom().item(new Past(load, grid));
    }
    int step = Math.ceilDiv(grid.length(), SEARCHED_POINTS) * grid.stepSeconds();
    // The front end of Thanos moves points to the multiples of their step.
    TimeGrid points = multiples(grid, step);
    TimeGrid end = grid.part(grid.length() - 1, grid.length());
    Uni<List<ConventionSearch.Sighting>> seen = inPast(client, search, points, PromQl::selector);
    return (step == grid.stepSeconds()
            ? seen
            : seen.flatMap(found -> with(found, inPast(client, search, end, PromQl::selector)))
                .flatMap(found -> {
                  int first =
                      (int) Math.ceilDiv(since(found, grid) - points.startEpochSecond(), step);
                  TimeGrid before = points.part(0, Math.max(0, first) + 1);
                  return first <= 0
                      ? Uni.createFrom().item(found)
                      : with(
                          found, inPast(client, search, before, one -> PromQl.last(one, step, 0)));
                }))
        .map(used ->
            new Past(
                load.with(search.narrowed(used), load.spans()),
                grid.part(
                    Math.max(0, grid.nearestIndex(since(used, grid) - step)), grid.length())));
  }

  private static <T> Uni<List<T>> with(List<T> known, Uni<List<T>> further) {
    return further.map(more -> Stream.concat(known.stream(), more.stream()).toList());
  }

  /** Returns the first time with series; without any, the end of the grid. */
  private static long since(List<ConventionSearch.Sighting> sightings, TimeGrid grid) {
    return sightings.stream()
        .mapToLong(ConventionSearch.Sighting::sinceEpochSecond)
        .min()
        .orElse(grid.endEpochSecond());
  }

  private static Uni<List<ConventionSearch.Sighting>> inPast(
      QueryApi client, ConventionSearch search, TimeGrid grid, Function<Selector, String> samples) {
    ListQuery<List<ConventionSearch.Sighting>> query = search.ofPast(grid, samples);
    return client
        .range(search.load().counterNames(), query.named(), grid)
        .map(answer -> query.split().apply(answer).get(0));
  }

  private static TimeGrid multiples(TimeGrid grid, int step) {
    long seconds = grid.endEpochSecond() - grid.startEpochSecond();
    return TimeGrid.endingAt(
        Instant.ofEpochSecond(grid.endEpochSecond()), step, (int) (seconds / step) + 1);
  }

  /** Returns the settings with the conventions that were found last, or else with all. */
  public SeriesSettings known(String app) {
    return found.last(app).map(Found::series).orElseGet(() -> configured.apply(app));
  }

  /** Returns them only if the load has had series. */
  public Optional<SeriesSettings> last(String app) {
    return found.last(app).filter(known -> !known.seen().isEmpty()).map(Found::series);
  }

  /** Has the next reading search again, because an application lacks its rate or a part of it. */
  public void doubt(String app) {
    found.expire(app, Expiry::atOnce);
  }

  /** Has it searched again soon, because some replicas have no series under the known names. */
  public void suspect(String app) {
    found.expire(app, Expiry::soon);
  }
}
