package io.productify.optimizer.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.planning.DecisionSummary;
import io.productify.optimizer.planning.Shadows.ShadowPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

/** The count before a decision, after a restart; RecordedDecisionsTest has all other tests. */
class DecisionRecorderTest {

  private final List<DecisionSummary> rows = new ArrayList<>();

  private DecisionRecorder recorder(int capacity) {
    return new DecisionRecorder(
        new LogQueue() {
          @Override
          public void add(DecisionSummary decision) {
            rows.add(decision);
          }

          @Override
          public void add(ShadowPlan answer) {}

          @Override
          public void remember(StateRecord fact) {}
        },
        capacity);
  }

  private static ScalingTarget target(String app) {
    return ScalingTarget.of("web", app, "server");
  }

  private static void restore(DecisionRecorder recorder, String app, int count) {
    recorder.restore(new StateRecord.AskedCount(target(app), count));
  }

  private OptionalInt last(DecisionRecorder recorder, String app) {
    recorder.failed(Decisions.of(1, target(app), 5));
    return rows.get(rows.size() - 1).askedBefore();
  }

  @Test
  void aSavedCountIsTheLastOneOfItsTargetOnly() {
    DecisionRecorder recorder = recorder(10);
    restore(recorder, "shop", 3);
    restore(recorder, "shop", 4);
    assertThat(last(recorder, "shop")).hasValue(4);
    assertThat(last(recorder, "blog")).isEmpty();
  }

  @Test
  void theLeastRecentlyUsedTargetIsForgotten() {
    DecisionRecorder recorder = recorder(2);
    restore(recorder, "a", 1);
    restore(recorder, "b", 2);
    assertThat(last(recorder, "a")).hasValue(1);
    restore(recorder, "c", 3);
    assertThat(last(recorder, "b")).isEmpty();
    assertThat(last(recorder, "a")).hasValue(1);
  }
}
