/** Measures swarmctl on a real swarm. */
@NullMarked
package io.productify.bench.swarm;

import org.jspecify.annotations.NullMarked;
