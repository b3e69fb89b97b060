/** The {@code milp} engine: finds the cheapest plan with the solver SCIP, through OR-Tools. */
@NullMarked
package io.productify.optimizer.adapters.milp;

import org.jspecify.annotations.NullMarked;
