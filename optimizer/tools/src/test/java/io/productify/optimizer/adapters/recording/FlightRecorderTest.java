package io.productify.optimizer.adapters.recording;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.plan.request.PlanRequest;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.simulation.Run;
import io.productify.optimizer.simulation.Scenario;
import io.productify.optimizer.simulation.fault.Fault;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Which applications are recorded, when there are more than have room. */
class FlightRecorderTest {

  private final List<FrameStore.Row> rows = new ArrayList<>();
  private final Run run =
      new Scenario()
          .load(second -> 30)
          .limits(2, 20)
          .history("10m")
          .with(Fault.SURGE.of(8).at("3m").lasting("3m"))
          .start();

  private static ScalingTarget other(int number) {
    return ScalingTarget.of("web", "other" + number, "server");
  }

  private static PlanningContext askedBy(ScalingTarget target, PlanningContext context) {
    PlanRequest own = context.request();
    return new PlanningContext(
        new PlanRequest(target, own.check(), own.counts(), own.options(), own.reported()),
        context.stamp(),
        context.engine(),
        context.route(),
        context.parameters(),
        context.horizon(),
        context.timer());
  }

  @Test
  void anIncidentTakesThePlaceOfACalmApplication() {
    FlightRecorder recorder = new FlightRecorder(Set.of(), rows::add);
    run.installation()
        .record((stages, context) -> {
          if (!recorder.records(other(1))) {
            IntStream.range(0, FlightRecorder.MAX_APPLICATIONS)
                .forEach(
                    n -> assertThat(recorder.plan(stages, askedBy(other(n), context))).isNotNull());
          }
          return recorder.plan(stages, context);
        });

    ScalingTarget shop = run.play("2m").lastDecision().request().target();
    assertThat(recorder.records(shop)).isFalse();
    rows.clear();

    run.play("4m");
    assertThat(recorder.records(shop)).isTrue();
    assertThat(recorder.records(other(0))).isFalse();
    assertThat(rows).isNotEmpty().allMatch(row -> row.target().equals(shop));
  }

  @Test
  void noIncidentRecordsAnApplicationThatTheListLeavesOut() {
    run.installation().record(new FlightRecorder(Set.of("search"), rows::add));

    assertThat(run.play("6m").trials()).isPositive();

    assertThat(rows).isEmpty();
  }
}
