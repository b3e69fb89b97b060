/** Waits, ports and timers for the tests of all modules of the optimizer. */
@NullMarked
package io.productify.optimizer.testing;

import org.jspecify.annotations.NullMarked;
