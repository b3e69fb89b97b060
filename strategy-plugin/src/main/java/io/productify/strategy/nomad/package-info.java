/** Reads from Nomad what the agent does not tell: the count of a task group, and its deployment. */
@NullMarked
package io.productify.strategy.nomad;

import org.jspecify.annotations.NullMarked;
