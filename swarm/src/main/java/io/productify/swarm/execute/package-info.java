/** Applies a count to a service, and reports what came of it. */
@NullMarked
package io.productify.swarm.execute;

import org.jspecify.annotations.NullMarked;
