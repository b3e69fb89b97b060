/**
 * The accuracy of forecasts, measured by the load that came. It moves their band and ends their
 * models.
 */
@NullMarked
package io.productify.optimizer.forecast.accuracy;

import org.jspecify.annotations.NullMarked;
