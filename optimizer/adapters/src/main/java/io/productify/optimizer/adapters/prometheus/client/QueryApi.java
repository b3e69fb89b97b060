package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.promql.PromQl;
import io.productify.optimizer.adapters.time.SystemScheduler;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Port: the query API of Prometheus. A query is sent at each subscription, and not before. Every
 * fault is a {@code MetricsUnavailableException}.
 */
public interface QueryApi extends AutoCloseable {

  /** Opens clients, and has the scheduler of their time limits. */
  record Connector(Function<Endpoint, QueryApi> clients, Scheduler scheduler) {

    /**
     * Returns the connector of a real server.
     *
     * @param onAnswer run whenever it has answered a query with success; must not block
     */
    public static Connector http(Vertx vertx, Runnable onAnswer) {
      return new Connector(
          endpoint -> new PrometheusClient(vertx, endpoint, onAnswer), SystemScheduler.DEFAULT);
    }

    public QueryApi open(Endpoint endpoint) {
      return clients.apply(endpoint);
    }

    /** Returns an item that comes a delay after each subscription. */
    Uni<Void> delay(Duration delay) {
      return Uni.createFrom()
          .emitter(item ->
              item.onTermination(scheduler.schedule(delay, () -> item.complete(null))::cancel));
    }
  }

  /**
   * Asks for the samples on every point of a grid. An empty or partial answer is a success.
   *
   * @param asked names of the metrics, for messages
   */
  Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid);

  /** Asks for the samples at one moment, with the same failures as {@link #range}. */
  Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at);

  /**
   * Asks for the samples of a selector with a range, as they are stored and in the order of their
   * times. A client that cannot do so refuses the query.
   */
  default Uni<PrometheusAnswer> samples(List<String> asked, String promQl, Instant at) {
    return Uni.createFrom()
        .failure(() ->
            QueryFailure.unusable(
                asked, "it does not send samples", QueryFailure.Kind.TURNED_DOWN));
  }

  /** Asks for a range in parts of at most some points, one after the other. */
  default Uni<PrometheusAnswer> rangeInParts(
      List<String> asked, String promQl, TimeGrid grid, int points) {
    if (grid.length() <= points) {
      return range(asked, promQl, grid);
    }
    TimeGrid rest = grid.part(points, grid.length());
    return range(asked, promQl, grid.part(0, points))
        .flatMap(first -> rangeInParts(asked, promQl, rest, points).map(first::followedBy));
  }

  /** Asks for named queries on a grid, in as few requests as their length allows. */
  default Uni<PrometheusAnswer> range(
      List<String> asked, Map<String, String> named, TimeGrid grid) {
    return packed(asked, named, text -> range(asked, text, grid));
  }

  /** Asks for named queries at one moment, in as few requests as their length allows. */
  default Uni<PrometheusAnswer> instant(List<String> asked, Map<String, String> named, Instant at) {
    return packed(asked, named, text -> instant(asked, text, at));
  }

  private static Uni<PrometheusAnswer> packed(
      List<String> asked, Map<String, String> named, Function<String, Uni<PrometheusAnswer>> ask) {
    List<Uni<PrometheusAnswer>> parts = PromQl.packed(named).stream().map(ask).toList();
    if (parts.size() <= 1) {
      return parts.isEmpty() ? Uni.createFrom().item(PrometheusAnswer.NONE) : parts.get(0);
    }
    return QueryFailure.ofAll(parts).map(all -> PrometheusAnswer.joined(asked, all));
  }

  /** Asks for a constant. */
  default Uni<PrometheusAnswer> ping(List<String> asked, Instant at) {
    return instant(asked, "vector(1)", at);
  }

  /** Returns the dialect that the store is known or assumed to understand. */
  default Dialect dialect() {
    return Dialect.NEWEST;
  }

  /** Runs queries in the dialect of the store. */
  default <T> Uni<T> inDialect(Function<Dialect, Uni<T>> queries) {
    return queries.apply(dialect());
  }

  @Override
  default void close() {}
}
