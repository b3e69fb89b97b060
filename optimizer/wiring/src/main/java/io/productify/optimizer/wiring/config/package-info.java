/** The keys of the configuration. */
@NullMarked
package io.productify.optimizer.wiring.config;

import org.jspecify.annotations.NullMarked;
