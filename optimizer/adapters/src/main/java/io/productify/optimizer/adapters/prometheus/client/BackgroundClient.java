package io.productify.optimizer.adapters.prometheus.client;

import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.time.Scheduler;
import io.smallrye.mutiny.Uni;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;

/**
 * Runs the queries that no plan has to wait for. They have a long time limit and connections of
 * their own, and only a few run at once, so that the store has room for the queries of plans.
 */
public final class BackgroundClient implements AutoCloseable {

  private static final int READS_AT_ONCE = 2;

  /** After a restart, the histories of thousands of applications wait here. */
  private static final long PATIENCE_MILLIS = 3_600_000;

  /** With a backlog, a read is under way for a third of the time. */
  private static final int REST_PER_WORK = 5;

  /** A read waits for plans at most so long, so that histories come also if plans always wait. */
  private static final int YIELD_SECONDS = 30;

  private final QueryApi client;
  private final QueryApi.Connector connector;
  private volatile BooleanSupplier plansWait = () -> false;
  private final ReadingQueue queue;
  private final Duration limitOfPlans;

  public BackgroundClient(
      QueryApi.Connector connector, Endpoint endpoint, int backgroundTimeoutMs) {
    this.connector = connector;
    this.limitOfPlans = Duration.ofMillis(endpoint.timeoutMs());
    int timeoutMs = Math.max(endpoint.timeoutMs(), backgroundTimeoutMs);
    this.client = connector.open(endpoint.at(endpoint.url(), timeoutMs));
    this.queue =
        new ReadingQueue(READS_AT_ONCE, PATIENCE_MILLIS, connector.scheduler(), REST_PER_WORK);
  }

  /** Runs queries in the dialect of the store, as soon as it is their turn. */
  public <T> Uni<T> run(BiFunction<QueryApi, Dialect, Uni<T>> queries) {
    return queue.run(
        () -> afterPlans(YIELD_SECONDS),
        () -> client.inDialect(dialect -> queries.apply(client, dialect)));
  }

  /** Has its backlog wait while readings of plans do. */
  public void giveWayTo(ReadingQueue ofPlans) {
    plansWait = () -> ofPlans.hasWaiting() || ofPlans.hasBacklog();
  }

  private Uni<Void> afterPlans(int seconds) {
    return seconds > 0 && hasBacklog() && plansWait.getAsBoolean()
        ? connector.delay(Duration.ofSeconds(1)).chain(() -> afterPlans(seconds - 1))
        : Uni.createFrom().voidItem();
  }

  /**
   * Returns an executor that runs a task when a plan has waited long enough for one of these reads:
   * as long as for a query of its own. Behind a backlog the read cannot end in that time, so the
   * plan does not wait, and does not hold up the plans that its caller has yet to ask for.
   */
  public Executor patience() {
    return task ->
        (hasBacklog() ? (Executor) Runnable::run : scheduler().after(limitOfPlans)).execute(task);
  }

  /** Ends with a read that is under way, or after a time; the read then goes on. Never fails. */
  public Uni<Void> awaited(CompletableFuture<Void> read, Duration patience) {
    return Uni.createFrom()
        .completionStage(scheduler().within(patience, read.copy()))
        .onFailure()
        .recoverWithNull();
  }

  public Scheduler scheduler() {
    return queue.scheduler();
  }

  public boolean hasBacklog() {
    return queue.hasBacklog();
  }

  @Override
  public void close() {
    client.close();
  }
}
