/** The CPU of a workload's replicas: as its load, and beside counted requests. */
@NullMarked
package io.productify.optimizer.learn.cpu;

import org.jspecify.annotations.NullMarked;
