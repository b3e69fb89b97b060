/** The load sources, with the real programs that export their series. */
@NullMarked
package io.productify.e2e.sources;

import org.jspecify.annotations.NullMarked;
