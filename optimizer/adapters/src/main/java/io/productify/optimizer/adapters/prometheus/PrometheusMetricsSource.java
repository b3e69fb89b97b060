package io.productify.optimizer.adapters.prometheus;

import io.productify.optimizer.adapters.prometheus.client.BackgroundClient;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.read.ApplicationReader;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.QueueReading;
import io.productify.optimizer.load.ResourceUse;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.LabelMatcher;
import io.smallrye.mutiny.Uni;
import io.vertx.mutiny.core.Vertx;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Reads windows and allocations from Prometheus, or from another server with its query API.
 *
 * <p>{@code FleetReader} reads the new samples of many applications at once. Without it, a reading
 * takes two queries: one for the load, and one for the allocations, the signals and the rhythm, as
 * far as they are needed. If one fails, the reading fails, unless the plan needs no allocations. If
 * one is answered only in part, the window is partial. Now and then a further one finds the
 * convention of a named load. The stages complete on a Vert.x event loop.
 */
public final class PrometheusMetricsSource implements MetricsSource, HistorySource, AutoCloseable {

  private final PrometheusSettings settings;
  private final QueryApi client;
  private final BackgroundClient background;
  private final ApplicationReader applications;

  /** Creates a source for signals with their default names. */
  public PrometheusMetricsSource(Vertx vertx, PrometheusSettings settings, Runnable onAnswer) {
    this(vertx, settings, SignalSettings.defaults(), onAnswer);
  }

  /**
   * Opens no connection yet.
   *
   * @param onAnswer run whenever Prometheus has answered a query with success; must not block
   */
  public PrometheusMetricsSource(
      Vertx vertx, PrometheusSettings settings, SignalSettings signalNames, Runnable onAnswer) {
    this(QueryApi.Connector.http(vertx, onAnswer), settings, signalNames);
  }

  /** Creates a source that reads through a connector. */
  public PrometheusMetricsSource(
      QueryApi.Connector connector, PrometheusSettings settings, SignalSettings signalNames) {
    this.settings = settings;
    this.client = connector.open(settings.endpoint());
    this.background =
        new BackgroundClient(
            connector, settings.endpoint(), settings.limits().backgroundTimeoutMs());
    this.applications = new ApplicationReader(client, background, settings, signalNames);
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    return Uni.createFrom()
        .deferred(() -> applications.read(query))
        .onFailure()
        .transform(QueryFailure::joined)
        .subscribeAsCompletionStage();
  }

  /** Any convention of the source will do until those of the load are found; then all must. */
  @Override
  public boolean countsErrors(ScalingTarget target) {
    Optional<SeriesSettings> found = applications.found(target.seriesKey());
    List<Boolean> counting =
        target
            .identity()
            .load()
            .flatMap(named -> found.orElse(settings.series()).sources().named(named.source()))
            .stream()
            .flatMap(source -> source.conventions().stream())
            .map(client.dialect()::selectsErrors)
            .toList();
    return counting.contains(true) && (found.isEmpty() || !counting.contains(false));
  }

  @Override
  public boolean seesOverload(ScalingTarget target) {
    return settings.series().sources().seesOverload(target.identity().loadOrDefault());
  }

  @Override
  public OptionalDouble firstTokenSeconds(ScalingTarget target) {
    return settings.series().sources().firstTokenSeconds(target.identity().loadOrDefault());
  }

  @Override
  public Optional<String> loadQuery(ScalingTarget target) {
    return applications.loadQuery(target);
  }

  @Override
  public boolean isQueue(ScalingTarget target) {
    return settings.series().sources().isQueue(target.identity().loadOrDefault());
  }

  @Override
  public CompletionStage<QueueReading> readQueue(ScalingTarget target, int seconds, Instant now) {
    return applications.readQueue(target, seconds, now).subscribeAsCompletionStage();
  }

  @Override
  public CompletionStage<Optional<MetricsWindow>> readWitness(
      ScalingTarget cpu, int running, Instant now) {
    return applications.readWitness(cpu, running, now);
  }

  @Override
  public CompletionStage<List<ResourceUse>> readResources(ResourceQuery query) {
    return applications.readResources(query);
  }

  /**
   * Returns the matchers that may name the replicas which export any resource, the most telling
   * label first. The stage fails like that of {@link #read}.
   */
  public CompletionStage<List<LabelMatcher>> namesOfReplicas(Instant now) {
    return applications.namesOfReplicas(now).subscribeAsCompletionStage();
  }

  @Override
  public CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {
    return applications.history(target, grid).subscribeAsCompletionStage();
  }

  @Override
  public Executor patience() {
    return background.patience();
  }

  /** Has the histories of another source wait while readings of plans do. */
  public void takePrecedenceOver(PrometheusSignals other) {
    applications.takePrecedenceOver(other.background());
  }

  /** Asks Prometheus for a constant: true if it answers, false if it does not. Never fails. */
  public CompletionStage<Boolean> ping(Instant now) {
    return client
        .ping(List.of("vector(1)"), now)
        .map(answer -> true)
        .onFailure(MetricsUnavailableException.class)
        .recoverWithItem(false)
        .subscribeAsCompletionStage();
  }

  @Override
  public void close() {
    client.close();
    background.close();
  }
}
