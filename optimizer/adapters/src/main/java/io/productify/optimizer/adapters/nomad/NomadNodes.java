package io.productify.optimizer.adapters.nomad;

import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.NodeSource;
import io.productify.optimizer.load.NodeSource.ClusterNode;
import io.vertx.mutiny.core.Vertx;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;

/**
 * Watches the nodes of Nomad with blocking queries, which Nomad answers as soon as a node changes.
 * The first call of {@link #nodes} starts the watch. If Nomad stops answering, the last list stays
 * in use for five minutes.
 */
public final class NomadNodes implements NodeSource, AutoCloseable {

  private static final Logger LOG = Logger.getLogger(NomadNodes.class);

  /** Age at which a list is no longer used. */
  private static final Duration STALE = Duration.ofMinutes(5);

  private static final String SERIES = "nomad nodes";

  private final io.vertx.core.Vertx vertx;
  private final InstantSource clock;
  private final long retryMillis;
  private final NodeApi api;

  private List<ClusterNode> known = List.of();
  private Instant readAt = Instant.EPOCH;
  private CompletableFuture<List<ClusterNode>> next = new CompletableFuture<>();
  private long index;
  private boolean watching;
  private Optional<String> failure = Optional.empty();
  private boolean closed;

  /**
   * Sends no request yet.
   *
   * @param clock time at which a list is read
   * @param retry time to wait after a failure
   */
  public NomadNodes(Vertx vertx, NomadAccess access, InstantSource clock, Duration retry) {
    this.vertx = vertx.getDelegate();
    this.clock = clock;
    this.retryMillis = Math.max(1, retry.toMillis());
    this.api = new NodeApi(this.vertx, access);
  }

  @Override
  public synchronized CompletionStage<List<ClusterNode>> nodes(Instant now) {
    if (Duration.between(readAt, now).compareTo(STALE) < 0) {
      return CompletableFuture.completedStage(known);
    }
    if (!watching) {
      watching = true;
      ask();
    }
    return failure.isPresent() ? CompletableFuture.failedStage(unavailable()) : next;
  }

  /** Returns why the newest read has failed, with the remedy. */
  public synchronized Optional<String> warning() {
    return failure.map("Nomad does not list its nodes: "::concat);
  }

  private static MetricsUnavailableException unavailable() {
    return new MetricsUnavailableException("Nomad does not list its nodes", List.of(SERIES));
  }

  private synchronized void ask() {
    if (!closed) {
      api.list(index)
          .compose(listed ->
              api.nodes(listed.entries()).onSuccess(nodes -> learned(nodes, listed.index())))
          .onFailure(this::failed);
    }
  }

  private synchronized void learned(List<ClusterNode> nodes, long newIndex) {
    // A lower index means another cluster state, so the watch starts again.
    boolean usable = newIndex >= index && newIndex > 0;
    index = usable ? newIndex : 0;
    known = nodes;
    readAt = clock.instant();
    failure = Optional.empty();
    CompletableFuture<List<ClusterNode>> waiting = next;
    next = new CompletableFuture<>();
    waiting.complete(nodes);
    if (usable) {
      ask();
    } else {
      // Without an index Nomad answers at once, which would make this a busy loop.
      askLater();
    }
  }

  private synchronized void failed(Throwable cause) {
    if (closed) {
      return;
    }
    String why = NomadClient.explain(cause);
    if (!failure.equals(Optional.of(why))) {
      LOG.warn("Nomad does not list its nodes, the last list stays in use for 5 minutes: " + why);
    }
    failure = Optional.of(why);
    index = 0;
    CompletableFuture<List<ClusterNode>> waiting = next;
    next = new CompletableFuture<>();
    waiting.completeExceptionally(unavailable());
    askLater();
  }

  private void askLater() {
    vertx.setTimer(retryMillis, timer -> ask());
  }

  @Override
  public synchronized void close() {
    closed = true;
    api.close();
  }
}
