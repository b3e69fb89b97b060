/** The state of each application that is served: forecast accuracy, kind of load, decisions. */
@NullMarked
package io.productify.optimizer.view.serving;

import org.jspecify.annotations.NullMarked;
