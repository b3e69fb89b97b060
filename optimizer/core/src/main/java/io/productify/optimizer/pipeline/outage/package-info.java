/** What a caller needs for the time in which the optimizer gives it no plan. */
@NullMarked
package io.productify.optimizer.pipeline.outage;

import org.jspecify.annotations.NullMarked;
