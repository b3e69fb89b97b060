package io.productify.optimizer.pipeline;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsUnavailableException;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.state.ApplicationState;
import io.productify.optimizer.state.Measurements;
import java.util.Optional;

/**
 * Everything that was read for a request.
 *
 * @param context with the settings in force
 * @param state the state of the application before it
 * @param load empty if the engine does not use it, or plans without it
 * @param measurements the measurements of the state, after this load
 * @param loadError the error to answer if the load is missing and no replica is added without it
 * @param quality of the inputs beside the load
 */
record CollectedMetrics(
    PlanningContext context,
    ApplicationState state,
    Optional<CollectedLoad> load,
    Optional<Measurements> measurements,
    SignalCollector.Collected cluster,
    Optional<MetricsUnavailableException> loadError,
    DataQuality quality) {}
