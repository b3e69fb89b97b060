/** Replicas that queue, for the backtest and the demo. */
@NullMarked
package io.productify.optimizer.metrics.simulated;

import org.jspecify.annotations.NullMarked;
