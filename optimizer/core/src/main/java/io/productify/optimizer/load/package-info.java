/** Metrics of an application: its recent load, its signals, and the size of one replica. */
@NullMarked
package io.productify.optimizer.load;

import org.jspecify.annotations.NullMarked;
