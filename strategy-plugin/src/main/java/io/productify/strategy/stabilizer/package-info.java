/** Tolerance and stabilization. swarmctl compiles this package too, so it uses only the JDK. */
@NullMarked
package io.productify.strategy.stabilizer;

import org.jspecify.annotations.NullMarked;
