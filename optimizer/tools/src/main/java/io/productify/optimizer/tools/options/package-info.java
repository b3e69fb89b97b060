/** Options that several commands have, and the readers behind them. */
@NullMarked
package io.productify.optimizer.tools.options;

import org.jspecify.annotations.NullMarked;
