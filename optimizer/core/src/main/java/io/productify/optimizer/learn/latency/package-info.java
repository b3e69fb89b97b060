/** The usual response time of an application, and the present one. */
@NullMarked
package io.productify.optimizer.learn.latency;

import org.jspecify.annotations.NullMarked;
