/** Finds and remembers the conventions and the rhythm of a load, and why it is missing. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.discovery;

import org.jspecify.annotations.NullMarked;
