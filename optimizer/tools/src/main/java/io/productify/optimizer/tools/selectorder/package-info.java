/** The command {@code select-order}. */
@NullMarked
package io.productify.optimizer.tools.selectorder;

import org.jspecify.annotations.NullMarked;
