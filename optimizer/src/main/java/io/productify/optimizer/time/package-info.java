/** Time as an input: the port to clocks and timers, and its adapter for the real ones. */
@NullMarked
package io.productify.optimizer.time;

import org.jspecify.annotations.NullMarked;
