package io.productify.optimizer.api;

import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonNaming;
import io.productify.optimizer.headroom.SloStatus;

/**
 * The promised service level of an application, and how much of it was kept.
 *
 * @param promised share of the load that replicas must have the capacity to serve, percent
 * @param windowDays days over which the share is measured
 * @param served share of the load of these days that replicas had the capacity to serve, percent
 * @param errorBudgetLeft share of the error budget that is left: 1 for all of it, 0 for none, less
 *     if it was overspent
 * @param learning whether less than two days of load are known, so that the headroom is a guess
 */
@JsonNaming(PropertyNamingStrategies.SnakeCaseStrategy.class)
public record ServiceLevelBody(
    double promised, int windowDays, double served, double errorBudgetLeft, boolean learning) {

  static ServiceLevelBody of(SloStatus slo) {
    return new ServiceLevelBody(
        slo.serviceLevel(), slo.windowDays(), slo.served(), slo.budgetLeft(), slo.learning());
  }
}
