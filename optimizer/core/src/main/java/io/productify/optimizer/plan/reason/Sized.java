package io.productify.optimizer.plan.reason;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.plan.engine.PlanProblem;

/**
 * A count, and what it follows from.
 *
 * @param surging whether the load exceeds the forecast
 * @param firstStep the step of the plan that is answered first
 * @param count that of the engine, before the safety rules
 * @param withinLatency whether the history of response times has set the capacity
 * @param timed whether response times are measured
 */
public record Sized(
    MeasuredLoad load,
    Forecast forecast,
    boolean surging,
    PlanProblem problem,
    int firstStep,
    int count,
    boolean withinLatency,
    boolean timed) {}
