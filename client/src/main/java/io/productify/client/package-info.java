/**
 * The one client of the optimizer: start at {@code OptimizerConnection}. swarmctl and the
 * controller for Kubernetes also share its options and the log.
 */
@NullMarked
package io.productify.client;

import org.jspecify.annotations.NullMarked;
