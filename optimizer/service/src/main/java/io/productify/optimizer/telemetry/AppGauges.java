package io.productify.optimizer.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.composite.CompositeMeterRegistry;
import io.productify.optimizer.forecast.accuracy.ForecastQuality;
import io.productify.optimizer.forecast.accuracy.Regime;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.load.BoundedMap;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.binding.Limit;
import io.productify.optimizer.view.serving.ServingState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The gauges and counters of each application. When there are too many applications, the least
 * recently served one loses its series.
 */
final class AppGauges {

  private final MeterRegistry meters;
  private final Map<Key, Served> served;

  private record Key(String group, String app) {

    static Key of(ScalingTarget target) {
      return new Key(target.group(), target.app());
    }

    Tags tags() {
      return Tags.of("app", app, "group", group);
    }
  }

  /**
   * Accuracy of the forecasts at one horizon: {@code pfy_optimizer_<name>{app,group,horizon}}.
   * Unknown values are {@code NaN}.
   */
  private enum QualityGauge {
    FORECAST_MAE_REQUESTS_PER_SECOND(
        "recent mean absolute error of the forecasts",
        ForecastQuality.AtHorizon::meanAbsoluteError),
    FORECAST_BIAS_REQUESTS_PER_SECOND(
        "recent mean of forecast minus load", ForecastQuality.AtHorizon::bias),
    BAND_COVERAGE_RATIO(
        "share of the last 500 steps with a load below the upper quantile",
        ForecastQuality.AtHorizon::coverage);

    private final String metricName = "pfy_optimizer_" + name().toLowerCase(Locale.ROOT);
    private final String help;
    private final Function<ForecastQuality.AtHorizon, OptionalDouble> value;

    QualityGauge(String help, Function<ForecastQuality.AtHorizon, OptionalDouble> value) {
      this.help = help;
      this.value = value;
    }

    double of(ForecastQuality quality, ForecastQuality.Horizon horizon) {
      return quality.horizons().stream()
          .filter(at -> at.horizon() == horizon)
          .flatMapToDouble(at -> value.apply(at).stream())
          .findFirst()
          .orElse(Double.NaN);
    }
  }

  /** The values for one application. The decision itself is too large to keep. */
  private static final class Served {
    private volatile Map<DecisionGauge, Double> latest;
    private volatile Optional<ForecastQuality> quality = Optional.empty();
    private volatile Optional<SloStatus> slo = Optional.empty();
    private volatile Optional<SloStatus> counted = Optional.empty();
    private volatile double dueEpochSecond = Double.NaN;
    private volatile long refusedOrders;
    private boolean wasRefused;
    private Optional<Meter> regime = Optional.empty();
    private String regimeShown = "";
    private final Map<String, Double> shadows = new ConcurrentHashMap<>();
    private final List<Meter> meters = new ArrayList<>();
    private final Map<String, Counter> limited = new LinkedHashMap<>();
    private Optional<Counter> plans = Optional.empty();

    Served(Decision first) {
      this.latest = valuesOf(first);
    }

    private static Map<DecisionGauge, Double> valuesOf(Decision answer) {
      Map<DecisionGauge, Double> values = new EnumMap<>(DecisionGauge.class);
      for (DecisionGauge gauge : DecisionGauge.values()) {
        values.put(gauge, gauge.of(answer));
      }
      return values;
    }

    double valueOf(DecisionGauge gauge) {
      return latest.getOrDefault(gauge, Double.NaN);
    }

    double quality(QualityGauge gauge, ForecastQuality.Horizon horizon) {
      return quality.map(known -> gauge.of(known, horizon)).orElse(Double.NaN);
    }

    /**
     * Takes over the promise, unless the answer was made without the load. The counts of requests
     * stay when the promise ends, because a counter must not fall.
     */
    void promised(Decision answer) {
      if (answer.loadProblem().isPresent()) {
        slo = answer.slo();
        counted = slo.filter(SloStatus::isKnown).isPresent() ? slo : counted;
      }
    }

    /** Counts a plan, if its binding limits are known. */
    void count(Decision answer) {
      answer
          .bindingLimits()
          .ifPresent(binding -> {
            plans.ifPresent(Counter::increment);
            binding.stream().map(limited::get).forEach(Counter::increment);
          });
    }

    /** Counts a refusal once, however many requests report it. */
    synchronized void countRefusal(Decision answer) {
      boolean refused = answer.request().reported().orderRefused();
      refusedOrders += refused && !wasRefused ? 1 : 0;
      wasRefused = refused;
    }

    void asked(Optional<ServingState> state) {
      state.ifPresent(known -> dueEpochSecond = (double) known.requestDue().getEpochSecond());
    }

    double shadowed(String engine) {
      return shadows.getOrDefault(engine, Double.NaN);
    }
  }

  /**
   * @param capacity largest number of applications
   */
  AppGauges(MeterRegistry meters, int capacity) {
    // A meter in a composite registry exists twice, which is 15 kB for each application.
    this.meters =
        meters instanceof CompositeMeterRegistry all && all.getRegistries().size() == 1
            ? all.getRegistries().iterator().next()
            : meters;
    this.served =
        BoundedMap.leastRecentlyUsed(
            capacity,
            dropped -> {
              dropped.meters.forEach(meters::remove);
              dropped.regime.ifPresent(meters::remove);
            });
  }

  /**
   * Shows the newest decision for an application.
   *
   * @param state regime and forecast accuracy of the application
   */
  synchronized void show(Decision answer, Optional<ServingState> state) {
    Key key = Key.of(answer.request().target());
    Served known = served.get(key);
    if (known == null) {
      known = new Served(answer);
      served.put(key, known);
      register(key.tags(), known);
    }
    known.latest = Served.valuesOf(answer);
    known.promised(answer);
    known.count(answer);
    known.countRefusal(answer);
    known.asked(state);
    known.quality = state.map(ServingState::quality);
    showRegime(key, known, state.map(ServingState::regime).orElse(Regime.UNKNOWN).label());
  }

  /** Shows that a request came, although it has no answer. */
  synchronized void showFailure(ScalingTarget target, Optional<ServingState> state) {
    Served known = served.get(Key.of(target));
    if (known != null) {
      known.asked(state);
    }
  }

  private void register(Tags tags, Served entry) {
    entry.meters.add(
        Gauge.builder(
                "pfy_optimizer_request_due_timestamp_seconds",
                entry,
                served -> served.dueEpochSecond)
            .description("time by which the next request must come, Unix seconds")
            .tags(tags)
            .register(meters));
    for (DecisionGauge gauge : DecisionGauge.values()) {
      entry.meters.add(
          Gauge.builder(gauge.metricName(), entry, served -> served.valueOf(gauge))
              .description(gauge.help())
              .tags(tags)
              .register(meters));
    }
    for (PromiseGauge gauge : PromiseGauge.values()) {
      entry.meters.add(
          Gauge.builder(gauge.metricName(), entry, served -> gauge.of(served.slo))
              .description(gauge.help())
              .tags(tags)
              .register(meters));
    }
    for (QualityGauge gauge : QualityGauge.values()) {
      for (ForecastQuality.Horizon horizon : ForecastQuality.Horizon.values()) {
        entry.meters.add(
            Gauge.builder(gauge.metricName, entry, served -> served.quality(gauge, horizon))
                .description(gauge.help)
                .tags(tags)
                .tag("horizon", horizon.label())
                .register(meters));
      }
    }
    registerCounters(tags, entry);
  }

  /** Registers all counters at 0, so that Prometheus sees their first increase. */
  private void registerCounters(Tags tags, Served entry) {
    Counter plans =
        Counter.builder("pfy_optimizer_plans")
            .description("plans whose binding limits are known")
            .tags(tags)
            .register(meters);
    entry.plans = Optional.of(plans);
    entry.meters.add(plans);
    for (Limit limit : Limit.values()) {
      Counter counter =
          Counter.builder("pfy_optimizer_plans_limited")
              .description("plans that a limit binds in at least one step")
              .tags(tags)
              .tag("limit", limit.label())
              .register(meters);
      entry.limited.put(limit.label(), counter);
      entry.meters.add(counter);
    }
    entry.meters.add(
        FunctionCounter.builder(
                "pfy_optimizer_orders_refused", entry, served -> (double) served.refusedOrders)
            .description("scale-ups for which the orchestrator started no replica")
            .tags(tags)
            .register(meters));
    entry.meters.add(
        requests("pfy_load_requests", entry, SloStatus::loadRequests)
            .description("requests that came, for an application with an SLO")
            .tags(tags)
            .register(meters));
    entry.meters.add(
        requests("pfy_unserved_requests", entry, SloStatus::unservedRequests)
            .description("requests among these that replicas lacked the capacity to serve")
            .tags(tags)
            .register(meters));
    entry.meters.add(
        requests("pfy_scale_down_test_lost_requests", entry, SloStatus::requestsLostAfterTests)
            .description(
                "requests that were lost after one of the optimizer's own scale-down tests")
            .tags(tags)
            .register(meters));
  }

  private static FunctionCounter.Builder<Served> requests(
      String name, Served entry, Function<SloStatus, Double> count) {
    return FunctionCounter.builder(name, entry, served -> served.counted.map(count).orElse(0.0));
  }

  /** Shows the regime as the label of one series, which is replaced when it changes. */
  private void showRegime(Key key, Served entry, String regime) {
    if (regime.equals(entry.regimeShown)) {
      return;
    }
    entry.regime.ifPresent(meters::remove);
    entry.regimeShown = regime;
    entry.regime =
        Optional.of(
            Gauge.builder("pfy_optimizer_regime_info", () -> 1)
                .description("kind of load of an application, as a label")
                .tags(key.tags())
                .tag("regime", regime)
                .register(meters));
  }

  /**
   * Shows the count that a shadow engine planned, unless the application has lost its series.
   *
   * @param desired replicas; {@code NaN} if there is no plan
   */
  synchronized void showShadow(ScalingTarget target, String engine, double desired) {
    Key key = Key.of(target);
    Served known = served.get(key);
    if (known == null) {
      return;
    }
    if (known.shadows.put(engine, desired) == null) {
      known.meters.add(
          Gauge.builder("pfy_shadow_desired_replicas", known, entry -> entry.shadowed(engine))
              .description("the count that a shadow engine plans for now")
              .tags(key.tags())
              .tag("engine", engine)
              .register(meters));
    }
  }
}
