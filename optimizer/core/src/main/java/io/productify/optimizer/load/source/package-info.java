/** The load that a policy names, and the sources that say which series measure it. */
@NullMarked
package io.productify.optimizer.load.source;

import org.jspecify.annotations.NullMarked;
