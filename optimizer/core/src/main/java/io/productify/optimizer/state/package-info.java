/** What is known of each application between two requests, and the port to its store. */
@NullMarked
package io.productify.optimizer.state;

import org.jspecify.annotations.NullMarked;
