/**
 * The control loop of every platform, without I/O and without a clock. Start at {@code Follower}.
 */
@NullMarked
package io.productify.control;

import org.jspecify.annotations.NullMarked;
