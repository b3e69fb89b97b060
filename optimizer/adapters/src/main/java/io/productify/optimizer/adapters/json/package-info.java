/** A decision as JSON, in the same form for the API and for the commands. */
@NullMarked
package io.productify.optimizer.adapters.json;

import org.jspecify.annotations.NullMarked;
