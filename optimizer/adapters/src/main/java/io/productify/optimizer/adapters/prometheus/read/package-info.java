/** Reads what a plan needs, in batches, and keeps the windows of the loads. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.read;

import org.jspecify.annotations.NullMarked;
