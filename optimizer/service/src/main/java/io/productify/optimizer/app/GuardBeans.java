package io.productify.optimizer.app;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.productify.optimizer.adapters.nomad.NomadNodes;
import io.productify.optimizer.adapters.prometheus.PrometheusFleet;
import io.productify.optimizer.adapters.prometheus.PrometheusMetricsSource;
import io.productify.optimizer.adapters.prometheus.PrometheusSignals;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.NodeSource;
import io.productify.optimizer.load.SignalReading;
import io.productify.optimizer.load.SignalSource;
import io.productify.optimizer.pipeline.SignalCollector;
import io.productify.optimizer.pipeline.nodes.NodeDemand;
import io.productify.optimizer.pipeline.nodes.NodeScaleIn;
import io.productify.optimizer.pipeline.nodes.NodeShare;
import io.productify.optimizer.pipeline.nodes.PoolRules;
import io.productify.optimizer.pipeline.nodes.ScaleInCheck;
import io.productify.optimizer.telemetry.DecisionMetrics;
import io.productify.optimizer.telemetry.PrometheusReadiness;
import io.productify.optimizer.wiring.NomadWiring;
import io.productify.optimizer.wiring.PrometheusWiring;
import io.productify.optimizer.wiring.Wiring;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import io.vertx.mutiny.core.Vertx;
import jakarta.enterprise.inject.Disposes;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Singleton;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.Readiness;

/** Builds the sources of signals and nodes, and the demand for nodes. */
@Singleton
record GuardBeans(OptimizerConfig config) {

  private static final Duration NOMAD_RETRY = Duration.ofSeconds(5);
  private static final Duration FORGET_DEMAND = Duration.ofMinutes(10);

  /** The pages of the console send Prometheus no more than the report does. */
  private static final int CONSOLE_QUERIES_PER_SECOND = 10;

  @Produces
  @Singleton
  PrometheusSignals signals(
      Vertx vertx, @Readiness PrometheusReadiness contact, MetricsSource loads) {
    PrometheusSignals signals =
        new PrometheusSignals(
            vertx,
            PrometheusWiring.prometheus(config),
            PrometheusWiring.signals(config),
            contact::answered);
    if (loads instanceof PrometheusMetricsSource ofPlans) {
      ofPlans.takePrecedenceOver(signals);
    }
    return signals;
  }

  @Produces
  @Singleton
  PrometheusFleet fleet(Vertx vertx) {
    return new PrometheusFleet(
        QueryApi.Connector.http(vertx, () -> {}),
        PrometheusWiring.prometheus(config),
        CONSOLE_QUERIES_PER_SECOND);
  }

  void close(@Disposes PrometheusFleet fleet) {
    fleet.close();
  }

  void close(@Disposes PrometheusSignals signals) {
    signals.close();
  }

  @Produces
  @Singleton
  NomadNodes nomad(Vertx vertx, Clock clock) {
    return new NomadNodes(vertx, NomadWiring.access(config.nomad()), clock, NOMAD_RETRY);
  }

  void close(@Disposes NomadNodes nodes) {
    nodes.close();
  }

  @Produces
  @Singleton
  SignalCollector signalCollector(
      PrometheusSignals prometheus, NomadNodes nomad, DecisionMetrics metrics) {

    // Recorded load has no signals.
    SignalSource signals =
        config.onlyTestData()
            ? (target, now) -> CompletableFuture.completedStage(SignalReading.NONE)
            : prometheus;
    NodeSource nodes =
        switch (config.nodesFrom().strip()) {
          case "nomad" -> nomad;
          case "prometheus" -> prometheus;
          default ->
              throw new IllegalArgumentException(
                  "optimizer.nodes-from must be nomad or prometheus, was " + config.nodesFrom());
        };
    return new Wiring(config)
        .signalCollector(signals, new NodeShare(nodes, metrics::warn), metrics::warn);
  }

  @Produces
  @Singleton
  NodeDemand nodeDemand(MeterRegistry meters, Clock clock) {
    // Checked here, so that an invalid key stops the start and not the first request.
    scaleInRules();
    return new NodeDemand(poolRules(), (book, pool) -> show(meters, clock, book, pool));
  }

  private PoolRules poolRules() {
    OptimizerConfig.HostKeys keys = config.hosts();
    return checked(() ->
        new PoolRules(
            keys.pendingCycles(),
            Duration.ofSeconds(keys.releaseSeconds()),
            Duration.ofSeconds(keys.cooldownSeconds()),
            FORGET_DEMAND));
  }

  private ScaleInCheck.Rules scaleInRules() {
    OptimizerConfig.HostKeys keys = config.hosts();
    return checked(() ->
        new ScaleInCheck.Rules(
            Duration.ofSeconds(keys.scaleInAfterOutSeconds()),
            Duration.ofSeconds(keys.scaleInCooldownSeconds()),
            keys.minNodes(),
            keys.reboundThreshold()));
  }

  /** Adds the prefix of the keys to the message of an invalid value. */
  private static <T> T checked(Supplier<T> rules) {
    try {
      return rules.get();
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("optimizer.hosts: " + e.getMessage());
    }
  }

  private static void show(MeterRegistry meters, Clock clock, NodeDemand book, String pool) {
    Gauge.builder("pfy_host_capacity_wanted", () -> book.wanted(pool, clock.instant()) ? 1 : 0)
        .description("whether the pool needs more nodes: 1 or 0")
        .tag("pool", pool)
        .register(meters);
    Gauge.builder(
            "pfy_host_capacity_shortfall_replicas",
            () -> book.shortfallReplicas(pool, clock.instant()))
        .description("replicas of the pool that wait for nodes")
        .tag("pool", pool)
        .register(meters);
  }

  @Produces
  @Singleton
  NodeScaleIn scaleIn(NodeDemand hosts, PrometheusSignals prometheus) {
    return new NodeScaleIn(hosts, prometheus, scaleInRules());
  }
}
