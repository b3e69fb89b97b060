/**
 * What the history of response times tells of a replica, and the error budget that a team records.
 */
@NullMarked
package io.productify.optimizer.learn.objectives;

import org.jspecify.annotations.NullMarked;
