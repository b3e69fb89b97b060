package io.productify.optimizer.plan.learning;

import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Floor;
import java.util.List;
import java.util.Optional;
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
        .thenApply(
            cpu ->
                (context, fleet, load) ->
                    lesson(
                            context,
                            new SlowResponses(context, times, learned.slowResponses())
                                .judge(fleet, cpu),
                            times)
                        .holdingAVanishedLoad(context, fleet, load, times.capacity()));
  }

  private Lesson lesson(PlanningContext context, SlowResponses.Finding found, ResponseTimes times) {
    return new Lesson(
        learned.with(found.next()),
        RequestNeed.unlearned(context.parameters()),
        List.of(Floor.ofSlowResponses(found.minReplicas())),
        found.quality(),
        Optional.empty(),
        new Lesson.Remarks(found.note(), List.of(), List.of(), 0, found.incident(times)));
  }
}
