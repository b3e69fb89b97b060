/** Reads loads from the files that people export. */
@NullMarked
package io.productify.optimizer.traces;

import org.jspecify.annotations.NullMarked;
