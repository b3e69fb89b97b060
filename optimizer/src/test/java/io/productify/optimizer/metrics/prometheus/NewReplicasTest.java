package io.productify.optimizer.metrics.prometheus;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.metrics.MetricsSource.MetricsQuery;
import io.productify.optimizer.metrics.MetricsWindow;
import io.productify.optimizer.metrics.ScalingTarget;
import io.productify.optimizer.metrics.Series;
import io.productify.optimizer.metrics.TimeGrid;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Two replicas, a and b, served 100 requests/s. Then readings come every 15 s. */
class NewReplicasTest {

  private final NewReplicas replicas = new NewReplicas();
  private Instant now = Instant.parse("2026-01-01T12:00:00Z");

  private boolean doubted(int count, String ids, double rate) {
    now = now.plusSeconds(15);
    MetricsWindow window =
        new MetricsWindow(
            TimeGrid.endingAt(now, 15, 1), Map.of(Series.REQUEST_RATE, new double[] {rate}));
    return replicas
        .doubt(
            new MetricsQuery(ScalingTarget.of("web", "shop", ""), count, now),
            window,
            Set.of(ids.split(" ", -1)))
        .isPresent();
  }

  @ParameterizedTest
  @CsvSource({
    "5, a b, 89, true",
    "5, a b, 90, false",
    "2, a c, 50, true",
    "2, a b, 50, false",
    "1, a, 50, false"
  })
  void aFallIsDoubtedForThreeStepsAfterAScaleUpOrADeploy(
      int count, String ids, double rate, boolean doubted) {
    doubted(2, "a b", 100);

    assertThat(IntStream.range(0, 4).mapToObj(step -> doubted(count, ids, rate)))
        .containsExactly(doubted, doubted, doubted, false);
  }

  @Test
  void theSeriesOfARemovedReplicaMayEndLater() {
    doubted(2, "a b", 100);
    doubted(1, "a b", 80);

    assertThat(doubted(1, "a", 50)).isFalse();
  }
}
