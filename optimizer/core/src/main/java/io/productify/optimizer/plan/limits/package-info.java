/** The lowest and highest count of a request, by policy, calendar, schedule and a deploy. */
@NullMarked
package io.productify.optimizer.plan.limits;

import org.jspecify.annotations.NullMarked;
