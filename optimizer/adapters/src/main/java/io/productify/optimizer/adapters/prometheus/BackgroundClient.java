package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.util.function.BiFunction;

/**
 * Runs the queries that no plan has to wait for. They have a long time limit and connections of
 * their own, and only a few run at once, so that the store has room for the queries of plans.
 */
final class BackgroundClient implements AutoCloseable {

  private static final int READS_AT_ONCE = 2;

  /** After a restart, the histories of thousands of applications wait here. */
  private static final long PATIENCE_MILLIS = 3_600_000;

  /** With a backlog, a read is under way for a third of the time. */
  private static final int REST_PER_WORK = 5;

  private final QueryApi client;
  private final ReadingQueue queue;

  BackgroundClient(QueryApi.Connector connector, PrometheusSettings settings) {
    Endpoint endpoint = settings.endpoint();
    int timeoutMs = Math.max(endpoint.timeoutMs(), settings.limits().backgroundTimeoutMs());
    this.client = connector.open(endpoint.at(endpoint.url(), timeoutMs));
    this.queue =
        new ReadingQueue(READS_AT_ONCE, PATIENCE_MILLIS, connector.scheduler(), REST_PER_WORK);
  }

  /** Runs queries in the dialect of the store, as soon as it is their turn. */
  <T> Uni<T> run(BiFunction<QueryApi, Dialect, Uni<T>> queries) {
    return queue.run(() -> client.inDialect(dialect -> queries.apply(client, dialect)));
  }

  Scheduler scheduler() {
    return queue.scheduler();
  }

  boolean hasBacklog() {
    return queue.hasBacklog();
  }

  @Override
  public void close() {
    client.close();
  }
}
