/** Measures the published performance figures on whole processes. */
@NullMarked
package io.productify.bench.programs;

import org.jspecify.annotations.NullMarked;
