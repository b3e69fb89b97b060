/** The resources of a replica, and the rate of requests that their utilization allows. */
@NullMarked
package io.productify.optimizer.learn.resource;

import org.jspecify.annotations.NullMarked;
