package io.productify.optimizer.wiring;

import io.productify.optimizer.forecast.Forecaster;
import io.productify.optimizer.forecast.ensemble.EnsembleFitter;
import io.productify.optimizer.forecast.ensemble.ForecastSettings;
import io.productify.optimizer.forecast.fit.FitCache;
import io.productify.optimizer.forecast.fit.FitListener;
import io.productify.optimizer.forecast.fit.LoadForecaster;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.forecast.sarimax.SarimaxOrder;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.time.Scheduler;
import io.productify.optimizer.wiring.config.OptimizerConfig;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/** Builds the forecast from its configuration. */
public record ForecastWiring(OptimizerConfig config) {

  /** Largest number of states. The duration of a fit grows with its square. */
  private static final int MAX_STATES = 100;

  /** Trees take at most a fifth of a core, and of one connection to Prometheus. */
  private static final int REST_PER_TREE_FIT = 4;

  /** The other models take at most half of a core. */
  private static final int REST_PER_FIT = 1;

  public TreeCache.Runner treeFits() {
    // A test clock does not wait for a thread, and its results must be repeatable.
    boolean testClock = config.onlyTestData() && config.testClockFile().isPresent();
    return TreeCache.Runner.on(
        testClock ? Runnable::run : new FitThread("tree-fits", REST_PER_TREE_FIT, treeCapacity()));
  }

  /** The cache of the fits reports an invalid capacity. */
  private int treeCapacity() {
    return Math.max(1, config.fitCacheCapacity());
  }

  public FitCache fits(
      FitListener listener, MetricsSource source, TreeCache.Runner treeFits, Scheduler scheduler) {
    return new FitCache(
        fitter(source, treeFits), config.fitCacheCapacity(), listener, scheduler::nanoTime);
  }

  private EnsembleFitter fitter(MetricsSource source, TreeCache.Runner treeFits) {
    if (!(source instanceof HistorySource histories)) {
      return new EnsembleFitter(settings(config));
    }

    TreeCache trees =
        new TreeCache(histories, config.treeHistoryPoints(), treeFits, treeCapacity());
    return new EnsembleFitter(settings(config), trees::treesFor);
  }

  public Forecaster forecaster(FitCache fits, FitListener listener) {
    return config.backgroundFits() && !config.onlyTestData()
        ? new LoadForecaster(fits, listener, new FitThread("fits", REST_PER_FIT, Integer.MAX_VALUE))
        : new LoadForecaster(fits, listener);
  }

  /**
   * Reads the settings of the forecast models.
   *
   * @throws IllegalArgumentException if a value is invalid; the message names the key
   */
  public static ForecastSettings settings(OptimizerConfig config) {
    return new ForecastSettings(
        order(config.sarimaxOrder()),
        choice("exog-strategy", config.exogStrategy(), ForecastSettings.Exog.class),
        choice("transform", config.transform(), ForecastSettings.Transform.class),
        choice("combine", config.combine(), ForecastSettings.Combine.class));
  }

  private static SarimaxOrder order(String notation) {
    try {
      SarimaxOrder order = SarimaxOrder.parse(notation);
      if (order.states() > MAX_STATES) {
        throw new IllegalArgumentException(
            "must have at most %d states, %s has %d: a season of s steps has about s of them"
                .formatted(MAX_STATES, order, order.states()));
      }
      return order;
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException("optimizer.sarimax-order: " + e.getMessage());
    }
  }

  private static <E extends Enum<E>> E choice(String key, String value, Class<E> type) {
    List<String> names =
        Arrays.stream(type.getEnumConstants())
            .map(one -> one.name().toLowerCase(Locale.ROOT))
            .toList();
    if (!names.contains(value.strip())) {
      throw new IllegalArgumentException(
          "optimizer.%s must be one of %s, was %s".formatted(key, String.join(", ", names), value));
    }
    return type.getEnumConstants()[names.indexOf(value.strip())];
  }
}
