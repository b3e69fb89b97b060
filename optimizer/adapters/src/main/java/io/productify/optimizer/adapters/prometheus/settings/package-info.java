/** The settings of the adapter, and the files of load sources and resources. */
@NullMarked
package io.productify.optimizer.adapters.prometheus.settings;

import org.jspecify.annotations.NullMarked;
