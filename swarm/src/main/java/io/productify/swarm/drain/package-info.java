/** Moves replicas between nodes without losing one: drains and rebalancing. */
@NullMarked
package io.productify.swarm.drain;

import org.jspecify.annotations.NullMarked;
