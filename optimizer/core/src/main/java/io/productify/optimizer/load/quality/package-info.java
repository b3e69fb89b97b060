/** Judges a reading: what is missing, partial, false or too old, and what stands in for it. */
@NullMarked
package io.productify.optimizer.load.quality;

import org.jspecify.annotations.NullMarked;
