/** Records the inputs of decisions, and plays them again without Prometheus or the database. */
@NullMarked
package io.productify.optimizer.adapters.recording;

import org.jspecify.annotations.NullMarked;
