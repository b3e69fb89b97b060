/** The labels with which a service opts in and sets its policy. */
@NullMarked
package io.productify.swarm.labels;

import org.jspecify.annotations.NullMarked;
