/** The Docker Engine API, and the services, tasks and nodes that it returns. */
@NullMarked
package io.productify.swarm.docker;

import org.jspecify.annotations.NullMarked;
