/** The command line, leader election and the port for probes. */
@NullMarked
package io.productify.kubernetes.app;

import org.jspecify.annotations.NullMarked;
