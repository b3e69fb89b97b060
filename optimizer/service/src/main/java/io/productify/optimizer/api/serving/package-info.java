/** The routes that show served plans and fitted models. */
@NullMarked
package io.productify.optimizer.api.serving;

import org.jspecify.annotations.NullMarked;
