/** What a replica serves where it counts its own requests, so that no overload can be seen. */
@NullMarked
package io.productify.optimizer.learn.pool;

import org.jspecify.annotations.NullMarked;
