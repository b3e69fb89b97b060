/** The queries of each kind of load, and the reading of their answers. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.queries;

import org.jspecify.annotations.NullMarked;
