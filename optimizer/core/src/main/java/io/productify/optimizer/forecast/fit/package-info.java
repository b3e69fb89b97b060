/**
 * Start reading here: {@link io.productify.optimizer.forecast.fit.LoadForecaster} makes a forecast
 * from fitted models, which a cache keeps for some minutes.
 */
@NullMarked
package io.productify.optimizer.forecast.fit;

import org.jspecify.annotations.NullMarked;
