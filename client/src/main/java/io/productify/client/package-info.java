/**
 * What swarmctl and the controller for Kubernetes share: the client of the optimizer, its options
 * and the log. Start at {@code OptimizerClient}.
 */
@NullMarked
package io.productify.client;

import org.jspecify.annotations.NullMarked;
