/** The command {@code doctor}. */
@NullMarked
package io.productify.optimizer.tools.doctor;

import org.jspecify.annotations.NullMarked;
