/** The safety rules that every plan passes before it is served. */
@NullMarked
package io.productify.optimizer.plan.safety;

import org.jspecify.annotations.NullMarked;
