package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Function;

/** Spaces queries evenly, and waits while the store asks for a pause. Thread-safe. */
public final class ThrottledClient implements QueryApi {

  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** Together they outlast the longest pause that a store may ask for. */
  private static final int RETRIES = 7;

  private final QueryApi client;
  private final Connector connector;
  private final long spacingNanos;
  private long nextNanos;

  public ThrottledClient(Connector connector, Endpoint endpoint, double queriesPerSecond) {
    this.client = connector.open(endpoint);
    this.connector = connector;
    this.spacingNanos = Math.round(1e9 / queriesPerSecond);
    this.nextNanos = connector.scheduler().nanoTime();
  }

  @Override
  public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
    return inTurn(client.range(asked, promQl, grid), RETRIES);
  }

  @Override
  public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
    return inTurn(client.instant(asked, promQl, at), RETRIES);
  }

  private Uni<PrometheusAnswer> inTurn(Uni<PrometheusAnswer> query, int retries) {
    return Uni.createFrom()
        .item(this::reserve)
        .flatMap(connector::delay)
        .chain(() -> query)
        .onFailure(failure -> retries > 0 && QueryFailure.isBusy(failure))
        .recoverWithUni(() -> connector.delay(PAUSE).chain(() -> inTurn(query, retries - 1)));
  }

  /** Takes the next free time, and returns the wait for it. */
  private synchronized Duration reserve() {
    long now = connector.scheduler().nanoTime();
    long wait = Math.max(0, nextNanos - now);
    nextNanos = now + wait + spacingNanos;
    return Duration.ofNanos(wait);
  }

  @Override
  public Dialect dialect() {
    return client.dialect();
  }

  @Override
  public <T> Uni<T> inDialect(Function<Dialect, Uni<T>> queries) {
    return client.inDialect(queries);
  }

  @Override
  public void close() {
    client.close();
  }
}
