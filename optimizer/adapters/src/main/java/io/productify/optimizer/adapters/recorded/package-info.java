/** Replays recorded loads, for trials without Prometheus. */
@NullMarked
package io.productify.optimizer.adapters.recorded;

import org.jspecify.annotations.NullMarked;
