/**
 * START: {@link io.productify.optimizer.tools.exporter.DemoExporter} serves the metrics of an
 * imaginary application, to try Prometheus and the optimizer without a real one.
 */
@NullMarked
package io.productify.optimizer.tools.exporter;

import org.jspecify.annotations.NullMarked;
