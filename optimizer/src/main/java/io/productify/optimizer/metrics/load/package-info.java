/** The load that a policy names, and the sources that say which series measure it. */
@NullMarked
package io.productify.optimizer.metrics.load;

import org.jspecify.annotations.NullMarked;
