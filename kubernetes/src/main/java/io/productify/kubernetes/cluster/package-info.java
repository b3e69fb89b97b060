/** Reads, watches and writes the objects of the API server. */
@NullMarked
package io.productify.kubernetes.cluster;

import org.jspecify.annotations.NullMarked;
