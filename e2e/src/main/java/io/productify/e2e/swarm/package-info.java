/** A real Docker Swarm on one machine, for tests, demo and benchmark. */
@NullMarked
package io.productify.e2e.swarm;

import org.jspecify.annotations.NullMarked;
