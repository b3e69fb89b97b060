/** The commands {@code report} and {@code calibrate}. */
@NullMarked
package io.productify.optimizer.tools.report;

import org.jspecify.annotations.NullMarked;
