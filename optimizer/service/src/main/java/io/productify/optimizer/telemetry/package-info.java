/** Metrics, health checks and the log filter of the service. */
@NullMarked
package io.productify.optimizer.telemetry;

import org.jspecify.annotations.NullMarked;
