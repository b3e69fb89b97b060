/** Plays loads to jobs on a real Nomad. */
@NullMarked
package io.productify.bench.nomad;

import org.jspecify.annotations.NullMarked;
