package io.productify.optimizer.telemetry;

import io.productify.optimizer.pipeline.Decision;
import io.productify.optimizer.pipeline.ExpectedLoad;
import io.productify.optimizer.plan.engine.PlanPrice;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.learning.Incident;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/**
 * The gauges of the newest decision for each application: {@code pfy_optimizer_<name>{app,group}}.
 * Unknown values are {@code NaN}.
 */
enum DecisionGauge {
  REPLICA_COST("cost of the plan's replicas, cost units", priced(PlanPrice::replicas)),
  EXPECTED_SHORTFALL(
      "demand the plan leaves unserved, demand units", priced(PlanPrice::unservedDemand)),
  BACKLOG_CARRY_COST("cost of the plan's backlog, cost units", priced(PlanPrice::carry)),
  SCALE_EVENT_COST("cost of the plan's starts and stops, cost units", priced(PlanPrice::changes)),
  DESIRED_REPLICAS("the count to serve now", decision -> decision.desired()[0]),
  PLANNED_REPLICAS(
      "the planned count for now, also in observe mode", decision -> decision.plan().desired()[0]),
  REFUSED_REPLICAS(
      "replicas that are needed, and that the orchestrator does not start",
      Decision::refusedReplicas),
  OBSERVED_REQUESTS_PER_SECOND(
      "the newest measured request rate", load(view -> view.collected().load().latest())),
  FORECAST_REQUESTS_PER_SECOND(
      "the expected request rate now", load(view -> view.forecast().mean()[0])),
  UPPER_REQUESTS_PER_SECOND(
      "the upper quantile of the request rate now", load(view -> view.forecast().upper()[0])),
  DEMAND("work to serve now, demand units", sized(problem -> problem.workload().demand()[0])),
  CAPACITY_PER_REPLICA(
      "work one replica serves, demand units", sized(problem -> problem.replica().capacity())),
  CAPACITY_KEPT_RATIO(
      "the learned capacity divided by that before its last fall, for a day after it",
      decision ->
          decision
              .capacity()
              .flatMap(now -> now.drop().map(drop -> now.requestsPerSecond() / drop.before()))
              .orElse(Double.NaN)),
  RETRY_STORM(
      "1 while retries seem to keep the highest count overloaded",
      decision ->
          decision
                  .incident()
                  .filter(one -> one.outlook() == Incident.Outlook.RETRY_STORM)
                  .isPresent()
              ? 1
              : 0),
  DRIFT_SCORE(
      "growth of the forecast error since the fit: 0.5 is twice the error",
      load(view -> view.health().driftScore().orElse(Double.NaN)));

  private final String metricName = "pfy_optimizer_" + name().toLowerCase(Locale.ROOT);
  private final String help;
  private final ToDoubleFunction<Decision> value;

  DecisionGauge(String help, ToDoubleFunction<Decision> value) {
    this.help = help;
    this.value = value;
  }

  String metricName() {
    return metricName;
  }

  String help() {
    return help;
  }

  double of(Decision decision) {
    return value.applyAsDouble(decision);
  }

  private static ToDoubleFunction<Decision> priced(ToDoubleFunction<PlanPrice> part) {
    return decision -> decision.price().map(part::applyAsDouble).orElse(Double.NaN);
  }

  private static ToDoubleFunction<Decision> load(ToDoubleFunction<ExpectedLoad> part) {
    return decision -> decision.load().map(part::applyAsDouble).orElse(Double.NaN);
  }

  private static ToDoubleFunction<Decision> sized(ToDoubleFunction<PlanProblem> part) {
    return decision -> decision.loadProblem().map(part::applyAsDouble).orElse(Double.NaN);
  }
}
