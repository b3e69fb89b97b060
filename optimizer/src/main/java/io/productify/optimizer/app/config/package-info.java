/** The keys of the configuration. */
@NullMarked
package io.productify.optimizer.app.config;

import org.jspecify.annotations.NullMarked;
