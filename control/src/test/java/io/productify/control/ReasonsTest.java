package io.productify.control;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReasonsTest {

  private static List<String> lines(String reason) {
    return Reasons.details(reason).stream().map(Reasons.Detail::line).toList();
  }

  @Test
  void eachClauseOfALongReasonGetsALabelledLine() {
    assertThat(
            lines(
                "42.1 requests/s now, rise to 57.3 by 14:05 (upper 66.2): 6 replicas, 10.0 requests/s each"
                    + " (learned at the knee: 9.00 served; 118 until 14:05)"
                    + "; serving 99.9 % needs room for 58.0 requests/s (the newest load)"
                    + "; 99.94 % good in 7 days, 40 % of the error budget left"
                    + "; capped at max 6, the load needs 7"))
        .containsExactly(
            "Load: 42.1 requests/s now, rise to 57.3 by 14:05 (upper 66.2)",
            "Capacity: 6 replicas, 10.0 requests/s each (learned at the knee: 9.00 served; 118 until 14:05)",
            "Headroom: serving 99.9 % needs room for 58.0 requests/s (the newest load)",
            "SLO: 99.94 % good in 7 days, 40 % of the error budget left",
            "Note: capped at max 6, the load needs 7");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "80.0 items/s arrive, backlog 1200, the oldest waits 15 s: 5 workers of 20.0 items/s",
        "12.4 cores of work now, steady (upper 13.1): 8 replicas of 2.00 cores",
        "21400 tokens/s now, more than forecast: 1 replica, whose token time is not measured yet",
        "no forecast (too short: 3 points), planned for 5.00 requests/s (upper 6.00): 2 replicas, 4.00 requests/s each"
      })
  void everyKindOfLoadHasItsLoadAndItsCapacity(String reason) {
    List<Reasons.Detail> details = Reasons.details(reason);

    assertThat(details).map(Reasons.Detail::label).containsExactly("Load", "Capacity");
    assertThat(details.get(0).text() + ": " + details.get(1).text()).isEqualTo(reason);
  }

  @Test
  void anUnknownTextLosesNothing() {
    assertThat(lines("")).isEmpty();
    assertThat(lines("blocked by a :) b; node share: 2 replicas (of; 3"))
        .containsExactly("Note: blocked by a :) b", "Note: node share: 2 replicas (of; 3");
  }

  @Test
  void aMessageThatStatesTheChangeDropsTheActionButNoRecommendation() {
    assertThat(
            List.of(
                Reasons.action(8, 12, "pod"),
                Reasons.action(1, 1, "pod"),
                Reasons.minimum(4, "pod"),
                Reasons.recommendation(10, 4, "pod"),
                "optimizer returned 503"))
        .map(action -> Reasons.withoutAction(action + ": why"))
        .containsExactly(
            "why", "why", "why", "Would scale 10 → 4: why", "optimizer returned 503: why");
  }

  @Test
  void aLineWithBothReasonsIsDivided() {
    assertThat(Reasons.brief("short | long; more")).isEqualTo("short");
    assertThat(Reasons.detailsAfterBrief("short | long; more"))
        .map(Reasons.Detail::text)
        .containsExactly("long", "more");
    assertThat(Reasons.brief("no plan; holding 2")).isEqualTo("no plan; holding 2");
    assertThat(Reasons.detailsAfterBrief("no plan; holding 2")).isEmpty();
  }
}
