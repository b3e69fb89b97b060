/**
 * START: {@link io.productify.optimizer.tools.calibrate.estimate.Calibration} estimates the
 * capacity and the startup delay of a replica from a history.
 */
@NullMarked
package io.productify.optimizer.tools.calibrate.estimate;

import org.jspecify.annotations.NullMarked;
