/** The command line of the optimizer; the service is in the packages below. */
@NullMarked
package io.productify.optimizer;

import org.jspecify.annotations.NullMarked;
