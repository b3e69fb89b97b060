/**
 * Several models of the same load. A replay of the recent past gives the weight of each model and
 * the errors of their combined forecast.
 */
@NullMarked
package io.productify.optimizer.forecast.ensemble;

import org.jspecify.annotations.NullMarked;
