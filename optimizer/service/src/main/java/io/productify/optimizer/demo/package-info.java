/** The command {@code demo}: a simulated day of a shop, with the console. */
@NullMarked
package io.productify.optimizer.demo;

import org.jspecify.annotations.NullMarked;
