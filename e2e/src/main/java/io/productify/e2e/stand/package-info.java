/**
 * A closed loop of real programs: a client sends requests through Traefik to jobs on Nomad, and the
 * agent scales these jobs. Start reading at {@link io.productify.e2e.stand.NomadStand}.
 */
@NullMarked
package io.productify.e2e.stand;

import org.jspecify.annotations.NullMarked;
