/** Asks the optimizer for each resource, and applies its count. Start at {@code Reconciler}. */
@NullMarked
package io.productify.kubernetes.reconcile;

import org.jspecify.annotations.NullMarked;
