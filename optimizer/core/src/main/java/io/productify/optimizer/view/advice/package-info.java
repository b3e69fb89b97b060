/** The policy, labels or resource that the commands and the console suggest. */
@NullMarked
package io.productify.optimizer.view.advice;

import org.jspecify.annotations.NullMarked;
