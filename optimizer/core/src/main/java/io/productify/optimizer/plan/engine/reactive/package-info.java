/**
 * The reactive rules: they scale by current signals, without a forecast. They add replicas by
 * weighted triggers, and remove some after a long quiet time if the others can take over.
 *
 * <p>Pure: all times are arguments.
 */
@NullMarked
package io.productify.optimizer.plan.engine.reactive;

import org.jspecify.annotations.NullMarked;
