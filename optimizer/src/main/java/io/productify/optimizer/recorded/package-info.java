/** Replays recorded loads, for trials without Prometheus. */
@NullMarked
package io.productify.optimizer.recorded;

import org.jspecify.annotations.NullMarked;
