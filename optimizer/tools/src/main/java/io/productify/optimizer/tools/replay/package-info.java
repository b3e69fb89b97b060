/**
 * START: {@link io.productify.optimizer.tools.replay.Replay} plays a recorded load to several
 * autoscalers and compares their results.
 */
@NullMarked
package io.productify.optimizer.tools.replay;

import org.jspecify.annotations.NullMarked;
