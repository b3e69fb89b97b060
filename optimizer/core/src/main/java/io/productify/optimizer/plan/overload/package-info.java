/** Notices an overload by the response time, and adds replicas as long as they help. */
@NullMarked
package io.productify.optimizer.plan.overload;

import org.jspecify.annotations.NullMarked;
