/** The faults that a simulation can play, and their times. */
@NullMarked
package io.productify.optimizer.simulation.fault;

import org.jspecify.annotations.NullMarked;
