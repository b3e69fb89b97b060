/** Writes PromQL that serves any load: selectors, rates, and sums without copies. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.promql;

import org.jspecify.annotations.NullMarked;
