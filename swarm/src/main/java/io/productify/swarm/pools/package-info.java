/** Orders machines from OpenStack Heat, and gives them back. */
@NullMarked
package io.productify.swarm.pools;

import org.jspecify.annotations.NullMarked;
