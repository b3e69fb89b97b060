/** The beans of the service. No other part of it uses them. */
@NullMarked
package io.productify.optimizer.app;

import org.jspecify.annotations.NullMarked;
