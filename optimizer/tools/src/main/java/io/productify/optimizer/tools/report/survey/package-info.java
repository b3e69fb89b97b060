/**
 * The report on a fleet: which replicas ran, and which the optimizer would have planned. Start at
 * {@code FleetSurvey}.
 */
@NullMarked
package io.productify.optimizer.tools.report.survey;

import org.jspecify.annotations.NullMarked;
