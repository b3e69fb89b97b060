/** Reads HTTP answers of other services, with limits on size and time. */
@NullMarked
package io.productify.optimizer.adapters.http;

import org.jspecify.annotations.NullMarked;
