/** The learned knowledge of an application, and the named values in which it is saved. */
@NullMarked
package io.productify.optimizer.learn;

import org.jspecify.annotations.NullMarked;
