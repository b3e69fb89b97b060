/** Sends queries to a store, within its limits, and parses the answers. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.client;

import org.jspecify.annotations.NullMarked;
