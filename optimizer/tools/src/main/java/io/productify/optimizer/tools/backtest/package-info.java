/** The command {@code backtest}. */
@NullMarked
package io.productify.optimizer.tools.backtest;

import org.jspecify.annotations.NullMarked;
