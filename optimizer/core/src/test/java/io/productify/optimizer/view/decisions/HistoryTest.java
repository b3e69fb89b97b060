package io.productify.optimizer.view.decisions;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.pipeline.Circumstances;
import io.productify.optimizer.pipeline.DecisionSummary;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class HistoryTest {

  private static final ScalingTarget SHOP = ScalingTarget.of("web", "shop", "server");
  private static final long NOON = Decisions.NOON.getEpochSecond();
  private static final String USUAL =
      "Keeping 3 replicas: the load is 250 requests/s, and a replica serves 90";

  private final List<DecisionSummary> rows = new ArrayList<>();

  private void decide(int second, String brief, double failedShare, String... marks) {
    DecisionSummary made = Decisions.planned(second, 3);
    DecisionSummary.Answer answer =
        new DecisionSummary.Answer(
            15,
            List.of(3),
            List.of(3),
            false,
            List.of(),
            List.of(),
            Optional.empty(),
            brief,
            new Circumstances(failedShare, List.of(marks)));
    rows.add(
        new DecisionSummary(
            made.stamp(),
            SHOP,
            made.check(),
            made.counts(),
            made.askedBefore(),
            made.method(),
            Optional.of(answer),
            made.load(),
            made.triggers(),
            made.reason(),
            made.error(),
            made.shadows()));
  }

  private History read(Duration length) {
    DecisionLog log =
        new DecisionLog() {
          @Override
          public DecisionQuery.Page find(DecisionQuery query) {
            return DecisionQuery.Page.of(
                query,
                rows.reversed().stream()
                    .filter(row -> !row.stamp().now().isBefore(query.span().from().orElseThrow()))
                    .filter(row -> row.stamp().now().isBefore(query.span().to().orElseThrow()))
                    .toList());
          }

          @Override
          public List<DecisionSummary> newestOfEach() {
            return List.of(rows.getLast());
          }

          @Override
          public Optional<DecisionSummary> decision(String id) {
            return Optional.empty();
          }
        };
    return History.read(log, SHOP, Decisions.NOON, Decisions.NOON.plus(length));
  }

  @Test
  void aDecisionTellsOfTheTimeBeforeItAndALongGapIsUnknown() {
    decide(0, USUAL, Double.NaN);
    decide(30, USUAL, 1);
    decide(60, USUAL, 0);
    decide(180, USUAL, 0.25);
    decide(3000, USUAL, Double.NaN);

    History hour = read(Duration.ofHours(1));

    assertThat(hour.failedShare()).startsWith(0.5, 0.25, 0.25);
    assertThat(Arrays.stream(hour.failedShare()).filter(Double::isFinite)).hasSize(3);
    assertThat(Arrays.stream(hour.replicas()).filter(Double::isFinite))
        .containsExactly(3.0, 3.0, 3.0, 3.0);
  }

  @Test
  void aMarkLastsUntilTheFirstDecisionWithoutItAndNotThroughAGap() {
    decide(60, USUAL, 0, "pause");
    decide(120, USUAL, 0, "pause", "deploy");
    decide(180, USUAL, 0, "pause");
    decide(3000, USUAL, 0);

    assertThat(read(Duration.ofHours(1)).marks())
        .containsExactly(
            new History.Mark("pause", NOON + 60, NOON + 180),
            new History.Mark("deploy", NOON + 120, NOON + 180));
  }

  @Test
  void aPauseLastsThroughTheHoursOfAThinnedLog() {
    decide(60, USUAL, 0, "pause");
    decide(3675, USUAL, 0, "pause");

    assertThat(read(Duration.ofHours(2)).marks())
        .containsExactly(new History.Mark("pause", NOON + 60, NOON + 3675));
  }

  @Test
  void aNewCauseBeginsAPeriodAndNewFiguresDoNot() {
    decide(0, "Keeping 3 replicas: the plan was late. No action unless it repeats", 0);
    decide(10, "Keeping 3 replicas: that is the maximum, and the load needs 5. Raise it", 0);
    decide(20, "Keeping 3 replicas: that is the maximum, and the load needs 12. Raise it", 0);
    decide(30, USUAL + ". Scale-down is paused", 0);
    decide(40, USUAL, 0);
    decide(
        50,
        "Keeping 3 replicas: the load is 9.5 requests/s, and the forecast with headroom is 200",
        0);

    assertThat(read(Duration.ofHours(1)).periods().newestFirst())
        .extracting(Periods.Period::decisions)
        .containsExactly(2, 1, 2, 1);
  }

  @Test
  void aWeekOfConstantChangeHasALimitedSize() {
    for (int second = 0; second < 7 * 86_400; second += 240) {
      decide(second, USUAL, 0, "deploy");
      decide(second + 120, "Keeping 3 replicas: the plan was late", 0);
    }

    History week = read(Duration.ofDays(7));

    assertThat(week.load()).hasSize(336);
    assertThat(week.marks()).hasSize(1);
    assertThat(week.periods().newestFirst()).hasSize(200);
    assertThat(week.periods().isCut()).isTrue();
  }
}
