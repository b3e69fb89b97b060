package io.productify.optimizer.telemetry;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.productify.optimizer.forecast.accuracy.ForecastQuality;
import io.productify.optimizer.forecast.accuracy.ForecastQuality.AtHorizon;
import io.productify.optimizer.forecast.accuracy.Regime;
import io.productify.optimizer.learn.headroom.SloStatus;
import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.plan.engine.binding.Limit;
import io.productify.optimizer.view.serving.ServingState;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;

/**
 * The gauges and counters of one application. Unknown values are {@code NaN}. A scrape may read
 * them at any time, but only one thread may change them.
 */
final class ApplicationMeters {

  private final MeterRegistry registry;
  private final Tags tags;
  private final List<Meter> meters = new ArrayList<>();
  private final Counter plans;
  private final Map<String, Counter> limited = new HashMap<>();
  private final Counter refusedOrders;
  private final Map<String, Double> shadows = new ConcurrentHashMap<>();

  /** The value of each {@link DecisionGauge}. The decision itself is too large to keep. */
  private volatile Map<DecisionGauge, Double> latest;

  private volatile Optional<ForecastQuality> quality = Optional.empty();
  private volatile Optional<SloStatus> slo = Optional.empty();

  /** The last known status. It stays when the promise ends, because a counter must not fall. */
  private volatile Optional<SloStatus> counted = Optional.empty();

  private volatile double dueEpochSecond = Double.NaN;
  private boolean wasRefused;
  private Optional<Meter> regime = Optional.empty();

  /** Registers all counters at 0, so that Prometheus sees their first increase. */
  ApplicationMeters(MeterRegistry registry, Decision first) {
    this.registry = registry;
    this.tags =
        Tags.of("app", first.request().target().app(), "group", first.request().target().group());
    this.latest = valuesOf(first);
    for (DecisionGauge gauge : DecisionGauge.values()) {
      gauge(
          gauge.metricName(),
          gauge.help(),
          tags,
          own -> own.latest.getOrDefault(gauge, Double.NaN));
    }
    gauge(
        "pfy_optimizer_request_due_timestamp_seconds",
        "time by which the next request must come, Unix seconds",
        tags,
        own -> own.dueEpochSecond);
    registerPromise();
    registerAccuracy();
    for (Limit limit : Limit.values()) {
      limited.put(
          limit.label(),
          counter(
              "pfy_optimizer_plans_limited",
              "plans that a limit binds in at least one step",
              tags.and("limit", limit.label())));
    }
    this.plans = counter("pfy_optimizer_plans", "plans whose binding limits are known", tags);
    this.refusedOrders =
        counter(
            "pfy_optimizer_orders_refused",
            "scale-ups for which the orchestrator started no replica",
            tags);
  }

  private void registerPromise() {
    promise(
        "pfy_service_level_ratio",
        "share of the requests that must be served, which is the SLO",
        status -> status.serviceLevel() / 100);
    promise(
        "pfy_served_ratio",
        "share of the requests that was served in the window of the SLO; estimated while pfy_lost_ratio is NaN",
        status -> status.served() / 100);
    promise(
        "pfy_lost_ratio",
        "share of the requests that was bad for lack of replicas; NaN unless requests are counted",
        status -> status.measured().map(figures -> figures.lost() / 100).orElse(Double.NaN));
    promise(
        "pfy_replicas_look_full",
        "1 while replicas that count their own requests look full; NaN for other loads",
        status -> status.isCountedInside() ? (status.looksFull() ? 1.0 : 0.0) : Double.NaN);
    promise(
        "pfy_error_budget_remaining_ratio",
        "share of the error budget that is left, below 0 if it was overspent",
        SloStatus::budgetLeft);
    requests(
        "pfy_load_requests",
        "requests that came, for an application with an SLO",
        SloStatus::loadRequests);
    requests(
        "pfy_unserved_requests",
        "requests among these that replicas lacked the capacity to serve",
        SloStatus::unservedRequests);
    requests(
        "pfy_scale_down_test_lost_requests",
        "requests that were lost after one of the optimizer's own scale-down tests",
        SloStatus::requestsLostAfterTests);
  }

  private void registerAccuracy() {
    accuracy(
        "pfy_optimizer_forecast_mae_requests_per_second",
        "recent mean absolute error of the forecasts",
        AtHorizon::meanAbsoluteError);
    accuracy(
        "pfy_optimizer_forecast_bias_requests_per_second",
        "recent mean of forecast minus load",
        AtHorizon::bias);
    accuracy(
        "pfy_optimizer_band_coverage_ratio",
        "share of the last 500 steps with a load below the upper quantile",
        AtHorizon::coverage);
  }

  private void promise(String name, String help, Function<SloStatus, Double> value) {
    gauge(name, help, tags, own -> own.slo.map(value).orElse(Double.NaN));
  }

  private void requests(String name, String help, Function<SloStatus, Double> count) {
    meters.add(
        FunctionCounter.builder(name, this, own -> own.counted.map(count).orElse(0.0))
            .description(help)
            .tags(tags)
            .register(registry));
  }

  private void accuracy(String name, String help, Function<AtHorizon, OptionalDouble> value) {
    for (ForecastQuality.Horizon horizon : ForecastQuality.Horizon.values()) {
      gauge(
          name,
          help,
          tags.and("horizon", horizon.label()),
          own ->
              own.quality.stream()
                  .flatMap(known -> known.horizons().stream())
                  .filter(at -> at.horizon() == horizon)
                  .flatMapToDouble(at -> value.apply(at).stream())
                  .findFirst()
                  .orElse(Double.NaN));
    }
  }

  private Gauge gauge(
      String name, String help, Tags labels, ToDoubleFunction<ApplicationMeters> value) {
    Gauge gauge =
        Gauge.builder(name, this, value).description(help).tags(labels).register(registry);
    meters.add(gauge);
    return gauge;
  }

  private Counter counter(String name, String help, Tags labels) {
    Counter counter = Counter.builder(name).description(help).tags(labels).register(registry);
    meters.add(counter);
    return counter;
  }

  private static Map<DecisionGauge, Double> valuesOf(Decision answer) {
    Map<DecisionGauge, Double> values = new EnumMap<>(DecisionGauge.class);
    for (DecisionGauge gauge : DecisionGauge.values()) {
      values.put(gauge, gauge.of(answer));
    }
    return values;
  }

  /**
   * Shows the newest decision.
   *
   * @param state regime and forecast accuracy of the application
   */
  void show(Decision answer, Optional<ServingState> state) {
    latest = valuesOf(answer);
    // An answer that was made without the load says nothing of the promise.
    if (answer.loadProblem().isPresent()) {
      slo = answer.slo();
      counted = slo.filter(SloStatus::isKnown).isPresent() ? slo : counted;
    }
    answer
        .bindingLimits()
        .ifPresent(binding -> {
          plans.increment();
          binding.stream().map(limited::get).forEach(Counter::increment);
        });
    // A refusal counts once, however many requests report it.
    boolean refused = answer.request().reported().orderRefused();
    refusedOrders.increment(refused && !wasRefused ? 1 : 0);
    wasRefused = refused;
    state.ifPresent(this::showRequest);
    quality = state.map(ServingState::quality);
    showRegime(state.map(ServingState::regime).orElse(Regime.UNKNOWN).label());
  }

  /** Shows that a request came, whether it has an answer or not. */
  void showRequest(ServingState state) {
    dueEpochSecond = (double) state.requestDue().getEpochSecond();
  }

  /** Shows the regime as the label of one series, which is replaced when it changes. */
  private void showRegime(String label) {
    if (regime.filter(shown -> label.equals(shown.getId().getTag("regime"))).isEmpty()) {
      regime.ifPresent(registry::remove);
      regime.ifPresent(meters::remove);
      regime =
          Optional.of(
              gauge(
                  "pfy_optimizer_regime_info",
                  "kind of load of an application, as a label",
                  tags.and("regime", label),
                  own -> 1));
    }
  }

  /** Shows the count that a shadow engine planned; {@code NaN} if it has no plan. */
  void showShadow(String engine, double desired) {
    if (shadows.put(engine, desired) == null) {
      gauge(
          "pfy_shadow_desired_replicas",
          "the count that a shadow engine plans for now",
          tags.and("engine", engine),
          own -> own.shadows.getOrDefault(engine, Double.NaN));
    }
  }

  void remove() {
    meters.forEach(registry::remove);
  }
}
