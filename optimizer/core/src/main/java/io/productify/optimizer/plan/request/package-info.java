/** A valid request, its parameters, and the context in which the stages plan it. */
@NullMarked
package io.productify.optimizer.plan.request;

import org.jspecify.annotations.NullMarked;
