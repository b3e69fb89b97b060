/** The client of the optimizer. */
@NullMarked
package io.productify.swarm.optimizer;

import org.jspecify.annotations.NullMarked;
