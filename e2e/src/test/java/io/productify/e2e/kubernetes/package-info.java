@NullMarked
package io.productify.e2e.kubernetes;

import org.jspecify.annotations.NullMarked;
