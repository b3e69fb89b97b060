/** What the plugin keeps of each check beyond its plan, and over its own restart. */
@NullMarked
package io.productify.strategy.state;

import org.jspecify.annotations.NullMarked;
