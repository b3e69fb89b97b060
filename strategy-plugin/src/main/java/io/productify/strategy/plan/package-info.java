/** The agent's question and the plugin's answer. No I/O and no clock. */
@NullMarked
package io.productify.strategy.plan;

import org.jspecify.annotations.NullMarked;
