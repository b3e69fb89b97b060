/** Applies a count to a service, and reports the result. */
@NullMarked
package io.productify.swarm.execute;

import org.jspecify.annotations.NullMarked;
