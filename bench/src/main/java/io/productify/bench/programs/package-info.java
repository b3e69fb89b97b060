/** Measures the figures of docs/reference/performance.md on whole processes. */
@NullMarked
package io.productify.bench.programs;

import org.jspecify.annotations.NullMarked;
