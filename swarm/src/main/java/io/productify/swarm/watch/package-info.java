/** The cycle of the daemon. */
@NullMarked
package io.productify.swarm.watch;

import org.jspecify.annotations.NullMarked;
