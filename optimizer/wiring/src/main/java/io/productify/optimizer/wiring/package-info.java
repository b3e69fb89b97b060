/** Builds the stages of planning from the configuration, with plain constructors. */
@NullMarked
package io.productify.optimizer.wiring;

import org.jspecify.annotations.NullMarked;
