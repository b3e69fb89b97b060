/**
 * The headroom that keeps a promised service level: rules that say how many replicas the load
 * needs, the record of each rule, and the error budget.
 */
@NullMarked
package io.productify.optimizer.learn.headroom;

import org.jspecify.annotations.NullMarked;
