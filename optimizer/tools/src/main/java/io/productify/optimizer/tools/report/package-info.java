/** The command {@code report}. */
@NullMarked
package io.productify.optimizer.tools.report;

import org.jspecify.annotations.NullMarked;
