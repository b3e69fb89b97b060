/** The OpenAPI document of all routes. */
@NullMarked
package io.productify.optimizer.api.document;

import org.jspecify.annotations.NullMarked;
