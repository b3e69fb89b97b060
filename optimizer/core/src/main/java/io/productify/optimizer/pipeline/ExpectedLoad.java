package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.Forecast;
import io.productify.optimizer.forecast.accuracy.ForecastHealth;
import io.productify.optimizer.plan.learning.Lesson;

/**
 * The load to plan for.
 *
 * @param lesson what the newest interval has taught
 * @param health the kind of load, and the accuracy of earlier forecasts
 * @param surging whether the load exceeds the forecast, so that the first steps were raised to it
 */
public record ExpectedLoad(
    CollectedLoad collected,
    Lesson lesson,
    Forecast forecast,
    ForecastHealth health,
    boolean surging) {}
