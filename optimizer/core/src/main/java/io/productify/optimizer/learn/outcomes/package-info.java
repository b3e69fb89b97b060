/** The intervals between plans: which of them are read, their replicas, and their bad requests. */
@NullMarked
package io.productify.optimizer.learn.outcomes;

import org.jspecify.annotations.NullMarked;
