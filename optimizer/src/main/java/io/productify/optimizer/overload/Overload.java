package io.productify.optimizer.overload;

import io.productify.optimizer.engine.Plan;
import io.productify.optimizer.metrics.DataQuality;
import java.util.Optional;

/**
 * The conclusion from the response time.
 *
 * @param note remark for the operator; empty if the response time is as usual
 * @param minReplicas 0 if the load alone decides
 * @param quality saturated if more requests may be waiting than are answered
 * @param next the state for the next request
 */
public record Overload(
    Optional<Plan.Note> note, int minReplicas, DataQuality quality, OverloadState next) {}
