package io.productify.optimizer.wiring;

import io.productify.optimizer.adapters.http.Connection;
import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.settings.LoadSourceFile;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.ReadLimits;
import io.productify.optimizer.adapters.prometheus.settings.ResourceFile;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.SignalSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.source.LoadSources;
import io.productify.optimizer.plan.demand.DemandModel;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Reads the settings of Prometheus and of the load series from the configuration. */
public final class PrometheusWiring {

  private PrometheusWiring() {}

  public static PrometheusSettings prometheus(OptimizerConfig config) {
    return new PrometheusSettings(
        endpoint(config),
        window(config),
        series(config),
        new ReadLimits(
            config.prometheusBackgroundTimeoutMs(),
            config.prometheusQueryOffsetSeconds(),
            config.servingCapacity()));
  }

  public static WindowSettings window(OptimizerConfig config) {
    return new WindowSettings(
        config.scrapeIntervalSeconds(),
        config.trainingWindowMinutes(),
        config.fullRefreshSeconds());
  }

  static SeriesSettings series(OptimizerConfig config) {
    return new SeriesSettings(
            config.appLabel(),
            config.labelMatchers().orElse(List.of()),
            given(config.series()),
            config.appAliases(),
            loadSources(config))
        .withResources(
            config.resourcesFile().map(ResourceFile::shippedAnd).orElse(ResourceFile.SHIPPED));
  }

  public static LoadSources loadSources(OptimizerConfig config) {
    return new LoadSources(
        config.loadSourcesFile().map(LoadSourceFile::shippedAnd).orElse(LoadSourceFile.SHIPPED),
        config.loadQuery());
  }

  public static SignalSettings signals(OptimizerConfig config) {
    return new SignalSettings(given(config.signals()), config.hosts().nodeLabel());
  }

  /** Returns the demand model with the configured weights. */
  public static DemandModel demandModel(OptimizerConfig config) {
    Map<String, Double> given = given(config.weight());
    Map<Series, Double> weights = new EnumMap<>(Series.class);
    for (Series series : Series.values()) {
      series
          .weight()
          .map(weight -> given.get(weight.key()))
          .ifPresent(value -> weights.put(series, value));
    }
    return new DemandModel(weights);
  }

  private static <T> Map<String, T> given(Map<String, Optional<T>> keys) {
    Map<String, T> given = new HashMap<>();
    keys.forEach((key, value) -> value.ifPresent(set -> given.put(key, set)));
    return given;
  }

  static Endpoint endpoint(OptimizerConfig config) {
    return new Endpoint(
        config.prometheusUrl(),
        config.prometheusTimeoutMs(),
        new Connection(
            config.prometheusCaFile(),
            config.prometheusCertFile(),
            config.prometheusKeyFile(),
            config.prometheusProxyUrl()),
        access(config),
        config.prometheusQueryParameters().orElse(""));
  }

  private static Supplier<Access> access(OptimizerConfig config) {
    Secrets.Source token =
        new Secrets.Source(
            "optimizer.prometheus-bearer-token",
            config.prometheusBearerToken(),
            config.prometheusBearerTokenFile());
    Secrets.Source password =
        new Secrets.Source(
            "optimizer.prometheus-password",
            config.prometheusPassword(),
            config.prometheusPasswordFile());
    if (token.isSet() && config.prometheusUser().isPresent()) {
      throw new IllegalArgumentException(
          "optimizer.prometheus-bearer-token and optimizer.prometheus-user must not both be set");
    }
    if (password.isSet() && config.prometheusUser().isEmpty()) {
      throw new IllegalArgumentException(
          "optimizer.prometheus-password needs optimizer.prometheus-user, which is unset");
    }
    Map<String, String> headers = config.prometheusHeaders();
    Optional<String> user = config.prometheusUser();
    Access withoutSecret =
        user.map(name -> Access.basic(name, "", headers)).orElseGet(() -> new Access(headers));
    return token.isSet()
        ? token.supply(secret -> Access.bearer(secret, headers), withoutSecret)
        : password.supply(
            secret -> Access.basic(user.orElseThrow(), secret, headers), withoutSecret);
  }
}
