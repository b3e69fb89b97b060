/** The reactive autoscalers that backtest, console and demo compare the plans with. */
@NullMarked
package io.productify.optimizer.view.baseline;

import org.jspecify.annotations.NullMarked;
