/** The routes that find loads in Prometheus. */
@NullMarked
package io.productify.optimizer.api.loads;

import org.jspecify.annotations.NullMarked;
