/** The clocks and timers of this machine, and the clock of a file. */
@NullMarked
package io.productify.optimizer.adapters.time;

import org.jspecify.annotations.NullMarked;
