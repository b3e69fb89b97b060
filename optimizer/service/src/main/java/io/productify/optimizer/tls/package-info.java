/** Encrypted connections to the service, and the renewal of their certificates. */
@NullMarked
package io.productify.optimizer.tls;

import org.jspecify.annotations.NullMarked;
