/** What people see of the decisions. No count depends on it. */
@NullMarked
package io.productify.optimizer.view;

import org.jspecify.annotations.NullMarked;
