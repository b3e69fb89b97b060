/** Plays a shop's morning on a real Nomad and in the simulation. */
@NullMarked
package io.productify.bench.nomad;

import org.jspecify.annotations.NullMarked;
