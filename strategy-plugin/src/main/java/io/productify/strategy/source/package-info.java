/** The plugin as the agent's source of metrics: it runs the queries of the checks in Prometheus. */
@NullMarked
package io.productify.strategy.source;

import org.jspecify.annotations.NullMarked;
