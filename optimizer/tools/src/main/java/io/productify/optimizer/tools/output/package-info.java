/** Tables, JSON and progress, as all commands print them. */
@NullMarked
package io.productify.optimizer.tools.output;

import org.jspecify.annotations.NullMarked;
