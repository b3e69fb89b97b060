/** The check before every route, and the errors that end a request. */
@NullMarked
package io.productify.optimizer.api.guard;

import org.jspecify.annotations.NullMarked;
