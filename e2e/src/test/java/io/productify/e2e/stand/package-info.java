@NullMarked
package io.productify.e2e.stand;

import org.jspecify.annotations.NullMarked;
