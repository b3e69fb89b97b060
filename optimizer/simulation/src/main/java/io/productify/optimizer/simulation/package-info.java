/**
 * The real optimizer in virtual time, between a simulated service and its platform. Start at {@code
 * Simulation}.
 */
@NullMarked
package io.productify.optimizer.simulation;

import org.jspecify.annotations.NullMarked;
