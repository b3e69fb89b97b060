/** The daily and weekly pattern of a load, fitted to its long history. */
@NullMarked
package io.productify.optimizer.forecast.season;

import org.jspecify.annotations.NullMarked;
