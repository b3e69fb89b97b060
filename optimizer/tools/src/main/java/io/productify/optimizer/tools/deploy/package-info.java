/** The command {@code prepare-deploy}. */
@NullMarked
package io.productify.optimizer.tools.deploy;

import org.jspecify.annotations.NullMarked;
