/** The routes of the decision log and of recordings. */
@NullMarked
package io.productify.optimizer.api.decisions;

import org.jspecify.annotations.NullMarked;
