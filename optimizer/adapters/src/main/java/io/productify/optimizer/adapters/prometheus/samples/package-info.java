/** Derives the answers to the queries of a batch from the samples of its counters. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.samples;

import org.jspecify.annotations.NullMarked;
