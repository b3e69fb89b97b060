/** The part of a reason that says how the count follows from the load. */
@NullMarked
package io.productify.optimizer.plan.reason;

import org.jspecify.annotations.NullMarked;
