package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.outcomes.ShedLoad;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.demand.DemandModel.Levels;
import io.productify.optimizer.plan.overload.Overload;
import io.productify.optimizer.plan.overload.OverloadSignals;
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

  /**
   * Returns this load with the defects that an overload shows, and the requests that it has shed.
   */
  CollectedLoad with(Overload overload) {
    ShedLoad shed =
        overload
            .measured()
            .map(measured -> measured.next().unanswered().shed())
            .orElse(ShedLoad.NONE);
    MeasuredLoad offered =
        new MeasuredLoad(
            load.grid(),
            shed.addedTo(load.requestsPerSecond(), load.grid()),
            shed.addedTo(load.samples(), load.grid()),
            load.past(),
            load.quality());
    return new CollectedLoad(
        offered.with(overload.quality()), levels, allocation, present, overloadSignals, objectives);
  }

  /** Returns this load with further defects. */
  CollectedLoad with(DataQuality further) {
    return new CollectedLoad(
        load.with(further), levels, allocation, present, overloadSignals, objectives);
  }
}
