/** Forecasts of the request rate: mean, upper quantile and scenarios for each step ahead. */
@NullMarked
package io.productify.optimizer.forecast;

import org.jspecify.annotations.NullMarked;
