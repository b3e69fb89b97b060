/**
 * swarmctl scales the services of a Docker Swarm by the answers of the optimizer. Start at {@code
 * watch.WatchLoop}.
 */
@NullMarked
package io.productify.swarm;

import org.jspecify.annotations.NullMarked;
