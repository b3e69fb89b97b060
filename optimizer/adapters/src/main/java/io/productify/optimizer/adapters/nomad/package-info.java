/** Reads nodes from the HTTP API of Nomad. */
@NullMarked
package io.productify.optimizer.adapters.nomad;

import org.jspecify.annotations.NullMarked;
