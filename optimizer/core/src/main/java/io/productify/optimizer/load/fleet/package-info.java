/** The workloads of a whole installation, and the port that reads their past. */
@NullMarked
package io.productify.optimizer.load.fleet;

import org.jspecify.annotations.NullMarked;
