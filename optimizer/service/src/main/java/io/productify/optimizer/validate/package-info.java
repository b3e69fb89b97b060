/** The command {@code validate}: checks the policies in a file before it is deployed. */
@NullMarked
package io.productify.optimizer.validate;

import org.jspecify.annotations.NullMarked;
