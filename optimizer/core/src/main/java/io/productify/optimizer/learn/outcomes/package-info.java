/**
 * Tells which refused and abandoned requests are bad: those of an overload, and not those of a rate
 * limiter or of browsers that leave.
 */
@NullMarked
package io.productify.optimizer.learn.outcomes;

import org.jspecify.annotations.NullMarked;
