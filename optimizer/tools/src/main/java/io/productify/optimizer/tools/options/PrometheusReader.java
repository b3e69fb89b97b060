package io.productify.optimizer.tools.options;

import io.productify.control.NearestName;
import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.PrometheusLoads;
import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.adapters.prometheus.ScrapedSetup;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsSource.ResourceQuery;
import io.productify.optimizer.load.MetricsSource.Size;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.fleet.FleetSource;
import io.productify.optimizer.load.source.FoundLoad;
import io.productify.optimizer.load.source.LabelMatcher;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.simulation.service.Trace;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.DoubleStream;

/**
 * Reads days or weeks from Prometheus, in several queries.
 *
 * <p>All methods throw an {@code IllegalArgumentException} if Prometheus does not answer, or a
 * history has no load of the application; the message gives the reason.
 */
public final class PrometheusReader {

  /** Prometheus allows at most 11,000 points. */
  private static final int POINTS_PER_QUERY = 10_000;

  /** The usual limit on the queries about a fleet. */
  public static final double QUERIES_PER_SECOND = 10;

  private PrometheusReader() {}

  /** Returns the load of each step. */
  public static Trace load(PrometheusSettings settings, ScalingTarget target, TimeGrid steps) {
    return ofTheSource(
        settings, source -> load(source, target, steps, () -> hint(settings, target, steps)));
  }

  /** Prometheus dates a rate at the end of its interval, a trace at the beginning. */
  static Trace load(
      HistorySource source, ScalingTarget target, TimeGrid steps, Supplier<String> hint) {
    TimeGrid ends = new TimeGrid(steps.epochSecondAt(1), steps.stepSeconds(), steps.length());
    double[] rates =
        parts(ends, part -> source.history(target, part)).stream()
            .flatMapToDouble(part -> points(part.column(Series.REQUEST_RATE), part.grid()))
            .toArray();
    if (Arrays.stream(rates).noneMatch(Double::isFinite)) {
      throw new IllegalArgumentException(
          "Prometheus has no load of %s from %s to %s%s"
              .formatted(
                  target.identity().load().map(NamedLoad::text).orElse(target.name()),
                  Instant.ofEpochSecond(steps.startEpochSecond()),
                  Instant.ofEpochSecond(ends.endEpochSecond()),
                  hint.get()));
    }
    return new Trace(steps, rates);
  }

  /** Returns the rate of one replica and its latency in each step of a grid. */
  public static UsageHistory latencies(
      PrometheusSettings settings, SignalSettings signals, ScalingTarget target, TimeGrid grid) {
    return ask(
        settings,
        vertx -> {
          try (PrometheusSignals source =
              new PrometheusSignals(vertx, settings, signals, () -> {})) {
            return UsageHistory.joined(grid, parts(grid, part -> source.latencies(target, part)));
          }
        });
  }

  /** Returns the loads of all sources, the highest first. */
  public static List<FoundLoad> loads(PrometheusSettings settings, Instant now) {
    return ask(
        settings,
        vertx -> {
          try (PrometheusLoads source = new PrometheusLoads(vertx, settings)) {
            return awaited(source.find(now));
          }
        });
  }

  public static ScrapedSetup setup(PrometheusSettings settings, Instant now) {
    return ask(settings, vertx -> awaited(ScrapedSetup.read(vertx, settings, now)));
  }

  /** Returns what a plan with a given capacity would read; it may hold no load. */
  public static MetricsReading reading(
      PrometheusSettings settings, ScalingTarget target, Instant now) {
    // Without a count, no replica is taken for one too many.
    MetricsQuery query =
        new MetricsQuery(target, target.isCpu() ? 0 : 1, now, Size.OPTIONAL, false);
    return ofTheSource(settings, source -> awaited(source.read(query)));
  }

  /** Returns the resources of the replicas. The load comes first, because it may name them. */
  public static List<ResourceUse> resources(PrometheusSettings settings, ResourceQuery query) {
    MetricsQuery load = new MetricsQuery(query.target(), 1, query.now(), Size.REPORTED, false);
    return ofTheSource(
        settings,
        source -> awaited(source.read(load).thenCompose(window -> source.readResources(query))));
  }

  /** Returns the matchers that may name the replicas which export any resource. */
  public static List<LabelMatcher> namesOfReplicas(PrometheusSettings settings, Instant now) {
    return ofTheSource(settings, source -> awaited(source.namesOfReplicas(now)));
  }

  /**
   * Returns the last hour of a queue. The window comes first, because it finds the scrape interval.
   */
  public static QueueReading queue(PrometheusSettings settings, ScalingTarget target, Instant now) {
    MetricsQuery load = new MetricsQuery(target, 1, now, Size.OPTIONAL, false);
    return ofTheSource(
        settings,
        source ->
            awaited(source.read(load).thenCompose(window -> source.readQueue(target, 3600, now))));
  }

  /**
   * Returns the loads whose names contain that of an application or are a part of it; and the one
   * with the nearest name.
   */
  public static List<FoundLoad> similar(ScalingTarget target, List<FoundLoad> loads) {
    String typed = target.identity().loadOrDefault().name().toLowerCase(Locale.ROOT);
    Function<FoundLoad, String> name = each -> each.load().name().toLowerCase(Locale.ROOT);
    List<FoundLoad> containing =
        loads.stream()
            .filter(each -> name.apply(each).contains(typed) || typed.contains(name.apply(each)))
            .toList();
    Optional<String> nearest = NearestName.of(typed, loads.stream().map(name).toList());
    return loads.stream()
        .filter(each -> containing.contains(each) || nearest.equals(Optional.of(name.apply(each))))
        .toList();
  }

  /** Returns the end of the message of a missing load, which proposes a similar one. */
  private static String hint(PrometheusSettings settings, ScalingTarget target, TimeGrid grid) {
    List<FoundLoad> loads = loads(settings, Instant.ofEpochSecond(grid.endEpochSecond()));
    return loads.stream().anyMatch(each -> each.load().equals(target.identity().loadOrDefault()))
        ? ""
        : similar(target, loads).stream()
            .findFirst()
            .map(each -> "; did you mean %s?".formatted(each.load().text()))
            .orElse("");
  }

  /** Returns what a task finds in the fleet. */
  public static <T> T ofTheFleet(
      PrometheusSettings settings, double queriesPerSecond, Function<FleetSource, T> task) {
    Vertx vertx = Vertx.vertx();
    try (PrometheusFleet fleet =
        new PrometheusFleet(QueryApi.Connector.http(vertx, () -> {}), settings, queriesPerSecond)) {
      return task.apply(fleet);
    } catch (MetricsUnavailableException e) {
      throw withAddress(settings, e);
    } finally {
      vertx.closeAndAwait();
    }
  }

  private static <T> T ofTheSource(
      PrometheusSettings settings, Function<PrometheusMetricsSource, T> question) {
    return ask(
        settings,
        vertx -> {
          try (PrometheusMetricsSource source =
              new PrometheusMetricsSource(vertx, settings, () -> {})) {
            return question.apply(source);
          }
        });
  }

  /** Asks a question with a client of its own; a failure names the address that was asked. */
  private static <T> T ask(PrometheusSettings settings, Function<Vertx, T> question) {
    Vertx vertx = Vertx.vertx();
    try {
      return question.apply(vertx);
    } catch (IllegalArgumentException e) {
      throw withAddress(settings, e);
    } finally {
      vertx.closeAndAwait();
    }
  }

  private static IllegalArgumentException withAddress(
      PrometheusSettings settings, RuntimeException failure) {
    return new IllegalArgumentException(
        "%s (asked at %s)".formatted(failure.getMessage(), settings.endpoint().url()), failure);
  }

  /** Returns the answers to one query after the other, each for a part of the grid. */
  private static <A> List<A> parts(TimeGrid grid, Function<TimeGrid, CompletionStage<A>> query) {
    List<A> answers = new ArrayList<>();
    for (int from = 0; from < grid.length(); from += POINTS_PER_QUERY) {
      int length = Math.min(POINTS_PER_QUERY, grid.length() - from);
      TimeGrid part = new TimeGrid(grid.epochSecondAt(from), grid.stepSeconds(), length);
      answers.add(awaited(query.apply(part)));
    }
    return answers;
  }

  private static <A> A awaited(CompletionStage<A> answer) {
    try {
      return answer.toCompletableFuture().join();
    } catch (CompletionException e) {
      if (e.getCause() instanceof MetricsUnavailableException unavailable) {
        throw new IllegalArgumentException(unavailable.getMessage(), e);
      }
      throw e;
    }
  }

  /** Returns the points of a column, {@code NaN} if it is absent. */
  private static DoubleStream points(Optional<double[]> column, TimeGrid grid) {
    return column
        .map(Arrays::stream)
        .orElseGet(() -> DoubleStream.generate(() -> Double.NaN).limit(grid.length()));
  }
}
