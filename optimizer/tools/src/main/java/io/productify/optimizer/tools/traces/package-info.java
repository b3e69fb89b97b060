/** Reads loads from the files that people export. */
@NullMarked
package io.productify.optimizer.tools.traces;

import org.jspecify.annotations.NullMarked;
