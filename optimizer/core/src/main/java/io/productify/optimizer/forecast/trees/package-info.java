/**
 * Boosted trees and the usual day, both learned from weeks of load at the step of the window. Start
 * at {@link io.productify.optimizer.forecast.trees.TreeModel}.
 */
@NullMarked
package io.productify.optimizer.forecast.trees;

import org.jspecify.annotations.NullMarked;
