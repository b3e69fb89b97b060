/** The trial of more replicas while a pool looks full, and what it teaches. */
@NullMarked
package io.productify.optimizer.learn.pool.trial;

import org.jspecify.annotations.NullMarked;
