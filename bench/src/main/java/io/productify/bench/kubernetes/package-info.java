/** Measures the controller, and real HPAs, on a real control plane. */
@NullMarked
package io.productify.bench.kubernetes;

import org.jspecify.annotations.NullMarked;
