/** Tolerance and stabilization. The client compiles it too, so it uses only the JDK. */
@NullMarked
package io.productify.strategy.stabilizer;

import org.jspecify.annotations.NullMarked;
