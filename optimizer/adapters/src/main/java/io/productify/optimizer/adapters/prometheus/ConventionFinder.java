package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.LoadSource;
import io.productify.optimizer.load.source.LoadSource.Convention;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Finds the conventions and labels in which the load of an application has series, and whether it
 * has native histograms, so that the other queries ask only for these. Bounded and thread-safe.
 */
final class ConventionFinder {

  /** The names of the joined queries begin with this. */
  private static final String QUERY = "convention ";

  private static final String NATIVE = "native histograms";

  private static final int LIFETIME_SECONDS = 600;

  /** A window or a history is looked at every quarter of an hour. */
  private static final int STEP_SECONDS = 900;

  /**
   * @param epochSecond time of the search; 0 if it is in doubt
   */
  private record Found(SeriesSettings series, long epochSecond) {}

  private final PrometheusSettings settings;
  private final Map<String, Found> found;

  ConventionFinder(PrometheusSettings settings) {
    this.settings = settings;
    this.found =
        Collections.synchronizedMap(BoundedMap.leastRecentlyUsed(settings.limits().applications()));
  }

  /**
   * Returns the settings with the conventions of the present window. While it has no series, the
   * last ones stay.
   */
  Uni<SeriesSettings> current(QueryApi client, ScalingTarget target, Instant now) {
    SeriesSettings all = settings.series();
    Optional<Found> known = Optional.ofNullable(found.get(target.app()));
    Optional<SeriesSettings> lately = fresh(target.app(), now);
    if (lately.isPresent()) {
      return Uni.createFrom().item(lately.get());
    }
    SourceQueries load = LoadQueries.of(all, target, client.dialect()).ofSource().orElse(null);
    if (load == null) {
      return Uni.createFrom().item(all);
    }
    long end = now.getEpochSecond() - settings.limits().offsetSeconds();
    long seconds = now.getEpochSecond() - settings.window().gridEndingAt(now).startEpochSecond();
    return search(client, load, quarters(end, seconds))
        .invoke(fresh -> fresh.ifPresent(one -> found.put(target.app(), one)))
        .map(fresh -> narrowed(load, fresh.or(() -> known)));
  }

  /** Returns them without a query; empty if a search is due. */
  Optional<SeriesSettings> fresh(String app, Instant now) {
    return Optional.ofNullable(found.get(app))
        .filter(
            last ->
                Math.abs(now.getEpochSecond() - last.epochSecond())
                    < Jitter.of(app, LIFETIME_SECONDS))
        .map(Found::series);
  }

  /** Returns the settings with the conventions of a history. */
  static Uni<SeriesSettings> within(
      QueryApi client, SeriesSettings all, ScalingTarget target, TimeGrid grid) {
    return LoadQueries.of(all, target, client.dialect())
        .ofSource()
        .map(load -> searchHistory(client, load, grid).map(fresh -> narrowed(load, fresh)))
        .orElseGet(() -> Uni.createFrom().item(all));
  }

  /** Only a load that never lasts for a quarter of an hour needs all points of a day or more. */
  private static Uni<Optional<Found>> searchHistory(
      QueryApi client, SourceQueries load, TimeGrid grid) {
    Duration length = Duration.ofSeconds(grid.endEpochSecond() - grid.startEpochSecond());
    if (grid.stepSeconds() >= STEP_SECONDS || length.toDays() == 0) {
      return search(client, load, grid);
    }
    return search(client, load, quarters(grid.endEpochSecond(), length.toSeconds()))
        .flatMap(
            found -> found.isPresent() ? Uni.createFrom().item(found) : search(client, load, grid));
  }

  private static TimeGrid quarters(long endEpochSecond, long seconds) {
    int steps = (int) (seconds / STEP_SECONDS);
    return new TimeGrid(endEpochSecond - (long) steps * STEP_SECONDS, STEP_SECONDS, steps + 1);
  }

  /** Tells whether the reading of a time has searched, as each does while the load is missing. */
  boolean hasJustSearched(String app, Instant now) {
    Found known = found.get(app);
    return known != null
        && known.epochSecond() == now.getEpochSecond() - settings.limits().offsetSeconds();
  }

  /** Returns the settings with the conventions that were found last, or else with all. */
  SeriesSettings known(String app) {
    return last(app).orElse(settings.series());
  }

  Optional<SeriesSettings> last(String app) {
    return Optional.ofNullable(found.get(app)).map(Found::series);
  }

  /** Has the next reading search again, because an application lacks its rate or a part of it. */
  void doubt(String app) {
    found.computeIfPresent(app, (key, old) -> new Found(old.series(), 0));
  }

  /** Without a finding, one convention shows as well as all that the load is missing. */
  private static SeriesSettings narrowed(SourceQueries load, Optional<Found> finding) {
    return finding
        .map(Found::series)
        .orElseGet(() -> with(load, List.of(load.candidates().get(0).convention()), true));
  }

  private static SeriesSettings with(
      SourceQueries load, List<Convention> conventions, boolean nativeHistograms) {
    return load.settings()
        .with(
            new LoadSource(
                load.source().name(), load.source().perReplica(), conventions, nativeHistograms));
  }

  /** Keeps each candidate that is the first with series at some point. */
  private static Uni<Optional<Found>> search(QueryApi client, SourceQueries load, TimeGrid grid) {
    List<SourceSeries> candidates = candidates(load);
    String query =
        IntStream.range(0, candidates.size())
            .mapToObj(
                i ->
                    PromQl.labelled(
                        PromQl.count(
                            SeriesSettings.withoutNegative(
                                load.target().identity(), candidates.get(i).presence())),
                        PromQl.SERIES,
                        QUERY + i))
            .collect(Collectors.joining(" or on () "));
    return client
        .range(load.counterNames(), query + orNativeHistograms(load, candidates), grid)
        .map(
            answer -> {
              List<Convention> used =
                  IntStream.range(0, candidates.size())
                      .filter(i -> !answer.series(QUERY + i).isEmpty())
                      .mapToObj(i -> candidates.get(i).asFound())
                      .toList();
              return used.isEmpty()
                  ? Optional.empty()
                  : Optional.of(
                      new Found(
                          with(
                              load,
                              used,
                              !load.dialect().nativeHistograms()
                                  || !answer.series(NATIVE).isEmpty()),
                          answer.whole() ? grid.endEpochSecond() : 0));
            });
  }

  /**
   * If the policy selects by a status, the conventions with that label come first: the others would
   * ignore it.
   */
  private static List<SourceSeries> candidates(SourceQueries load) {
    Identity identity = load.target().identity();
    Stream<SourceSeries> renamed =
        load.source().conventions().stream()
            .filter(any -> !identity.namespace().isEmpty())
            .flatMap(each -> each.naming().withExportedNamespace().map(each::with).stream())
            .flatMap(load::series);
    return Stream.concat(load.candidates().stream(), renamed)
        .sorted(
            Comparator.comparing(
                (SourceSeries each) ->
                    identity.matchers().stream()
                        .map(LabelMatcher::label)
                        .noneMatch(each.statusLabels()::contains)))
        .toList();
  }

  private static String orNativeHistograms(SourceQueries load, List<SourceSeries> candidates) {
    return candidates.stream()
        .filter(any -> load.dialect().nativeHistograms())
        .flatMap(SourceSeries::nativeHistograms)
        .map(series -> SeriesSettings.withoutNegative(load.target().identity(), series))
        .map(series -> "count(%s)".formatted(PromQl.selector(series)))
        .distinct()
        .reduce("%s or %s"::formatted)
        .map(query -> " or " + PromQl.labelled(query, PromQl.SERIES, NATIVE))
        .orElse("");
  }
}
