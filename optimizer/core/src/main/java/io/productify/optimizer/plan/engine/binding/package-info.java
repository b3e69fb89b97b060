/** Which limits bind a plan, for its explanation. */
@NullMarked
package io.productify.optimizer.plan.engine.binding;

import org.jspecify.annotations.NullMarked;
