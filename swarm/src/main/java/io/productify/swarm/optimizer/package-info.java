/** The requests that services and their labels make to the optimizer. */
@NullMarked
package io.productify.swarm.optimizer;

import org.jspecify.annotations.NullMarked;
