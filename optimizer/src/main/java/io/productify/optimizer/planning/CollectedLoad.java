package io.productify.optimizer.planning;

import io.productify.optimizer.demand.DemandModel.Levels;
import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.metrics.Allocation;
import io.productify.optimizer.metrics.DataQuality;
import io.productify.optimizer.metrics.Objectives;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.overload.OverloadSignals;
import java.util.Set;

/**
 * The load of an application, and the size of a replica, without gaps.
 *
 * @param load the request rate
 * @param levels current values of the other series that add to the demand
 * @param present the series that Prometheus has
 * @param objectives latency and error budget of the team
 */
public record CollectedLoad(
    MeasuredLoad load,
    Levels levels,
    Allocation allocation,
    Set<Series> present,
    OverloadSignals overloadSignals,
    Objectives objectives) {

  CollectedLoad with(DataQuality further) {
    return new CollectedLoad(
        load.with(further), levels, allocation, present, overloadSignals, objectives);
  }
}
