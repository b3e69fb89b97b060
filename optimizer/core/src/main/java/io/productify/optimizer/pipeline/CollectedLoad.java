package io.productify.optimizer.pipeline;

import io.productify.optimizer.forecast.MeasuredLoad;
import io.productify.optimizer.learn.objectives.Objectives;
import io.productify.optimizer.learn.outcomes.ShedLoad;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.plan.demand.DemandModel.Levels;
import io.productify.optimizer.plan.learning.Lesson;
import io.productify.optimizer.plan.learning.LoadKind;
import io.productify.optimizer.plan.learning.ResourceReadings;
import java.util.Set;

/**
 * The load of an application, and the size of a replica, without gaps.
 *
 * @param load the request rate
 * @param levels current values of the other series that add to the demand
 * @param present the series that Prometheus has
 * @param evidence what the kind of the load has read beside it
 * @param resources the replicas' own series beside counted requests
 * @param objectives latency and error budget of the team
 */
public record CollectedLoad(
    MeasuredLoad load,
    Levels levels,
    Allocation allocation,
    Set<Series> present,
    LoadKind.Evidence evidence,
    ResourceReadings resources,
    Objectives objectives) {

  /**
   * Returns this load as a lesson shows it: with its defects and the requests that were shed, and
   * without idle use.
   */
  CollectedLoad with(Lesson lesson) {
    ShedLoad shed = lesson.next().shed();
    MeasuredLoad offered =
        new MeasuredLoad(
            load.grid(),
            shed.addedTo(load.requestsPerSecond(), load.grid()),
            shed.addedTo(load.samples(), load.grid()),
            load.past(),
            load.quality());
    return new CollectedLoad(
        lesson.need().work(offered).with(lesson.quality()),
        levels,
        allocation,
        present,
        evidence,
        resources,
        objectives);
  }

  /** Returns this load with further defects. */
  CollectedLoad with(DataQuality further) {
    return new CollectedLoad(
        load.with(further), levels, allocation, present, evidence, resources, objectives);
  }
}
