/** Simulated services with their clients: request by request, or coarse by rates. */
@NullMarked
package io.productify.optimizer.simulation.service;

import org.jspecify.annotations.NullMarked;
