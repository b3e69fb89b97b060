/** Answers planning requests. Start reading at PlanningPipeline. */
@NullMarked
package io.productify.optimizer.pipeline;

import org.jspecify.annotations.NullMarked;
