/** The work to serve, in demand units, and the capacity and cost of one replica. */
@NullMarked
package io.productify.optimizer.plan.demand;

import org.jspecify.annotations.NullMarked;
