/**
 * The planning problem, its plan and the price of the plan, and the engines that make plans.
 *
 * <p>Start reading at {@link io.productify.optimizer.plan.engine.PlanProblem} and {@link
 * io.productify.optimizer.plan.engine.Plan}.
 */
@NullMarked
package io.productify.optimizer.plan.engine;

import org.jspecify.annotations.NullMarked;
