/** Records the inputs of decisions, and plays them again without Prometheus or the store. */
@NullMarked
package io.productify.optimizer.adapters.recording;

import org.jspecify.annotations.NullMarked;
