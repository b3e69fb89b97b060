/** The commands that start no service, each in a package of its own. */
@NullMarked
package io.productify.optimizer.tools;

import org.jspecify.annotations.NullMarked;
