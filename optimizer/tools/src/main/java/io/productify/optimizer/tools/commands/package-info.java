/** The commands that an operator gives to a running optimizer. */
@NullMarked
package io.productify.optimizer.tools.commands;

import org.jspecify.annotations.NullMarked;
