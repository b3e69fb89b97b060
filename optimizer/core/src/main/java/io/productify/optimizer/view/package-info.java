/** The views of the decisions for people. No count depends on them. */
@NullMarked
package io.productify.optimizer.view;

import org.jspecify.annotations.NullMarked;
