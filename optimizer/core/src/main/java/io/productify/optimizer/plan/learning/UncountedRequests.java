package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.capacity.Trial;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletionStage;

/** Requests without outcomes: only their response time shows an overload. */
record UncountedRequests(PlanningContext asked, Learned learned) implements LoadKind {

  @Override
  public boolean findsCapacity() {
    return false;
  }

  @Override
  public CompletionStage<Evidence> read(
      MetricsReading reading, ResponseTimes times, Sources sources) {
    return new SlowResponses(asked, times, learned.slowResponses())
        .readCpu(sources.cpuPercent())
        .thenApply(cpu ->
            (context, fleet, load) -> {
              ScaleUps scaleUps = new ScaleUps(context, fleet, learned.safety());
              return scaleUps
                  .checked(
                      lesson(scaleUps, times, cpu),
                      UtilizationGuard.Reading.of(load.latest(), times.capacity()))
                  .withFloorsOfTheLoad(context, fleet, load, times.capacity());
            });
  }

  private Lesson lesson(ScaleUps scaleUps, ResponseTimes times, OptionalDouble cpuPercent) {
    PlanningContext context = scaleUps.context();
    SlowResponses.Finding found =
        new SlowResponses(context, times, learned.slowResponses()).judge(scaleUps, cpuPercent);
    Lesson lesson =
        new Lesson(
            learned.with(found.next()),
            RequestNeed.unlearned(context.parameters()),
            List.of(Floor.ofSlowResponses(found.minReplicas())),
            found.quality(),
            Optional.empty(),
            new Lesson.Remarks(found.note(), List.of(), List.of(), 0, found.incident(times)));
    Trial.Reading now =
        new Trial.Reading(
            context.now().getEpochSecond(),
            scaleUps.fleet().running(),
            times.requestsPerSecond(),
            1);
    return scaleUps.addedTo(lesson, found.trial(), now, false);
  }
}
