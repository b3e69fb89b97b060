/** The waiting time in a queue, and the workers that keep it within a promise. */
@NullMarked
package io.productify.optimizer.learn.queue;

import org.jspecify.annotations.NullMarked;
