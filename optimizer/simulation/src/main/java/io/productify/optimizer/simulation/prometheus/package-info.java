/** A simulated Prometheus, which answers the queries of the optimizer by their names. */
@NullMarked
package io.productify.optimizer.simulation.prometheus;

import org.jspecify.annotations.NullMarked;
