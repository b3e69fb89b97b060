/** The timeouts of all programs that have no setting. */
@NullMarked
package io.productify.timeout;

import org.jspecify.annotations.NullMarked;
