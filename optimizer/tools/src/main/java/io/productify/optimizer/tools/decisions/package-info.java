/** The command {@code decisions}. */
@NullMarked
package io.productify.optimizer.tools.decisions;

import org.jspecify.annotations.NullMarked;
