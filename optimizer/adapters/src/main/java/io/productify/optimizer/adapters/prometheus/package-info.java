/** Reads metrics from the Prometheus query API. */
@NullMarked
package io.productify.optimizer.adapters.prometheus;

import org.jspecify.annotations.NullMarked;
