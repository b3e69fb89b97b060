/** The commands of operators: pause, resume, observe and forget. */
@NullMarked
package io.productify.optimizer.api.commands;

import org.jspecify.annotations.NullMarked;
