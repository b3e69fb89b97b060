/** The routes that the console reads. */
@NullMarked
package io.productify.optimizer.api.console;

import org.jspecify.annotations.NullMarked;
