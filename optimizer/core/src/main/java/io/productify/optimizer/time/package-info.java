/** Time as an input: the port to clocks and timers, and virtual time. */
@NullMarked
package io.productify.optimizer.time;

import org.jspecify.annotations.NullMarked;
