/** The benchmarks of the advice on sizes. */
@NullMarked
package io.productify.bench.sizes;

import org.jspecify.annotations.NullMarked;
