/** The routes of a caller that scales: its plans, its events and the removal of a node. */
@NullMarked
package io.productify.optimizer.api.plan;

import org.jspecify.annotations.NullMarked;
