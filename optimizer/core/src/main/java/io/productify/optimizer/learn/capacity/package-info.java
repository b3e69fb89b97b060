/**
 * Learns what one replica serves and how long it takes to start. Start at {@code LearnedReplica}.
 */
@NullMarked
package io.productify.optimizer.learn.capacity;

import org.jspecify.annotations.NullMarked;
