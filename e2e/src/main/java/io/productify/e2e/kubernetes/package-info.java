/**
 * A real control plane of Kubernetes with the chart installed. Its nodes and pods are only objects.
 */
@NullMarked
package io.productify.e2e.kubernetes;

import org.jspecify.annotations.NullMarked;
