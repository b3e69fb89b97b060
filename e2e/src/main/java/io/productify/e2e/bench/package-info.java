/** Measures the figures of docs/reference/performance.md on whole processes. */
@NullMarked
package io.productify.e2e.bench;

import org.jspecify.annotations.NullMarked;
