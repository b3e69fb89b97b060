/** Scale-up tests and their back-off, for every kind of load. */
@NullMarked
package io.productify.optimizer.learn.trial;

import org.jspecify.annotations.NullMarked;
