/** Reads the signals of reactive rules, and the allocations and nodes of Nomad. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.signals;

import org.jspecify.annotations.NullMarked;
