/** The decision log: one row for each decision, and the values that survive a restart. */
@NullMarked
package io.productify.optimizer.view.decisions;

import org.jspecify.annotations.NullMarked;
