/** Commands, settings, the live table, and the hooks over HTTP. */
@NullMarked
package io.productify.swarm.app;

import org.jspecify.annotations.NullMarked;
