package io.productify.optimizer.adapters.prometheus.discovery;

import io.productify.control.NearestName;
import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.prometheus.promql.ScrapeTargets;
import io.productify.optimizer.adapters.prometheus.queries.DefaultSeriesQueries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.queries.LoadQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceQueries;
import io.productify.optimizer.adapters.prometheus.queries.SourceSeries;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.Selector;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Looks for the cause of a missing load, at most every few minutes for each application: a misspelt
 * name, or replicas that have only answered requests which the configured matchers leave out.
 *
 * <p>A matcher selects among requests if some replica or proxy has had series on both sides of it.
 * A misspelt one never has, and neither has one that selects a cluster or an environment. Bounded
 * and thread-safe.
 */
public final class MissingLoads {

  /** Two weeks, every quarter of an hour. */
  private static final int STEP_SECONDS = 900;

  private static final int POINTS = 14 * 96;

  private static final String NAMES = "names ";

  private record Found(SeriesSettings series, Optional<String> nearestName) {}

  private final PrometheusSettings settings;
  private final BackgroundClient background;
  private final Findings<String, Found> found;

  public MissingLoads(PrometheusSettings settings, BackgroundClient background) {
    this.settings = settings;
    this.background = background;
    this.found = new Findings<>(settings.limits().applications());
  }

  /** Returns the configured settings, with the request matchers of an application. */
  public SeriesSettings series(String app) {
    return found.last(app).map(Found::series).orElse(settings.series());
  }

  /** Returns the name that a policy may have meant. */
  public Optional<String> nearestName(String app) {
    return found.last(app).flatMap(Found::nearestName);
  }

  /**
   * Ends when the cause is known, or after half the time limit of a query; a later answer serves
   * the next reading. Never fails.
   */
  public Uni<Void> examine(ScalingTarget target, Instant now) {
    String app = target.seriesKey();
    if (!found.isDue(app, now)) {
      return Uni.createFrom().voidItem();
    }
    Expiry expiry = Expiry.usual(app, now);
    found.put(app, new Found(series(app), nearestName(app)), expiry);
    Load load = Load.assumed(settings, target);
    CompletableFuture<Void> done =
        background
            .run((client, dialect) ->
                requestMatchers(client, load.queries(dialect), now)
                    .flatMap(matchers ->
                        nearestName(client, load.queries(dialect), now)
                            .map(name ->
                                new Found(settings.series().withRequestMatchers(matchers), name))))
            .invoke(cause -> found.put(app, cause, expiry))
            .replaceWithVoid()
            .subscribeAsCompletionStage();
    return background.awaited(done, settings.patience());
  }

  private Uni<List<LabelMatcher>> requestMatchers(QueryApi client, LoadQueries load, Instant now) {
    List<LabelMatcher> configured = settings.series().configured();
    List<Selector> counters = counters(load);
    Map<String, String> named = new LinkedHashMap<>();
    Map<String, LabelMatcher> matchers = new HashMap<>();
    for (LabelMatcher matcher : configured) {
      for (Selector counter : counters) {
        String name = Integer.toString(named.size());
        Selector others = counter.without(configured).where(List.of(matcher.negated()));
        named.put(name, "count(%s and %s)".formatted(ofTargets(counter), ofTargets(others)));
        matchers.put(name, matcher);
      }
    }
    return client
        .range(load.counterNames(), named, TimeGrid.endingAt(now, STEP_SECONDS, POINTS))
        .map(answer ->
            answer.series().stream()
                .map(one -> matchers.get(one.label(PromQl.SERIES)))
                .collect(Collectors.toSet()))
        .map(both -> configured.stream().filter(both::contains).toList());
  }

  private static List<Selector> counters(LoadQueries load) {
    if (load instanceof SourceQueries source) {
      return ConventionSearch.of(source).candidates().stream().map(SourceSeries::requests).toList();
    }
    return load instanceof DefaultSeriesQueries own
        ? List.of(own.selector(own.settings().requestCounter()))
        : List.of();
  }

  private static String ofTargets(Selector counter) {
    return PromQl.countBy(ScrapeTargets.TARGET_LABELS, counter, UnaryOperator.identity());
  }

  /** Only names within the application's namespace and matchers are proposed. */
  private static Uni<Optional<String>> nearestName(QueryApi client, LoadQueries load, Instant now) {
    SourceQueries source = load.ofSource().orElse(null);
    if (source == null) {
      return Uni.createFrom().item(Optional.empty());
    }
    List<SourceSeries> candidates = ConventionSearch.of(source).candidates();
    Map<String, String> named = new LinkedHashMap<>();
    for (SourceSeries each : candidates) {
      Selector ofAnyName = each.presence().without(each.matchers().subList(0, 1));
      named.put(
          NAMES + named.size(),
          PromQl.countBy(List.of(each.nameLabel()), ofAnyName, UnaryOperator.identity()));
    }
    String typed = source.target().identity().loadOrDefault().name();
    return client
        .instant(load.counterNames(), named, now)
        .map(answer -> {
          List<String> names = new ArrayList<>();
          for (int i = 0; i < candidates.size(); i++) {
            SourceSeries each = candidates.get(i);
            for (SampleSeries one : answer.series(NAMES + i)) {
              each.convention().naming().nameIn(one.label(each.nameLabel())).ifPresent(names::add);
            }
          }
          return NearestName.of(typed, names).filter(name -> !names.contains(typed));
        });
  }
}
