/** The nodes of the cluster: counts that follow them, the demand for more, and their removal. */
@NullMarked
package io.productify.optimizer.pipeline.nodes;

import org.jspecify.annotations.NullMarked;
