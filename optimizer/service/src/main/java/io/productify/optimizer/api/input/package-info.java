/** The readers of bodies and query parameters that all routes share. */
@NullMarked
package io.productify.optimizer.api.input;

import org.jspecify.annotations.NullMarked;
