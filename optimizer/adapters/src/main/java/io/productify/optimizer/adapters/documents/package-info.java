/** The conversion of learned documents that earlier releases have saved. */
@NullMarked
package io.productify.optimizer.adapters.documents;

import org.jspecify.annotations.NullMarked;
