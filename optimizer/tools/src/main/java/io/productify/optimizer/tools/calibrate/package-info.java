/** The command {@code calibrate}. */
@NullMarked
package io.productify.optimizer.tools.calibrate;

import org.jspecify.annotations.NullMarked;
