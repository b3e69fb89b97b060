/** The scaling policy of an application: its fields, their types, and the sources of the values. */
@NullMarked
package io.productify.optimizer.plan.engine.policy;

import org.jspecify.annotations.NullMarked;
