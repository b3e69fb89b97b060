/** The exact engine: finds the cheapest plan by dynamic programming, without a solver. */
@NullMarked
package io.productify.optimizer.plan.engine.exact;

import org.jspecify.annotations.NullMarked;
