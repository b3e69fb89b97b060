/** Reads text files in the encodings in which people save them. */
@NullMarked
package io.productify.optimizer.adapters.file;

import org.jspecify.annotations.NullMarked;
