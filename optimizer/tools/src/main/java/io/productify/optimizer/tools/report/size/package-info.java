/**
 * The size of a replica: what its containers use, the advice, and its patch. {@code survey.Sizing}
 * chooses the size.
 */
@NullMarked
package io.productify.optimizer.tools.report.size;

import org.jspecify.annotations.NullMarked;
