/** The stage that learns from the newest interval. Start at {@code LoadKind}. */
@NullMarked
package io.productify.optimizer.plan.learning;

import org.jspecify.annotations.NullMarked;
