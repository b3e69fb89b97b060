/** Reads cAdvisor and Traefik, and computes the signals of a service. */
@NullMarked
package io.productify.swarm.metrics;

import org.jspecify.annotations.NullMarked;
