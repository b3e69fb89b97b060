package io.productify.optimizer.adapters.prometheus.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RhythmsTest {

  private final PrometheusSettings settings = PrometheusSettings.of("http://127.0.0.1");
  private final Load load = Load.assumed(settings, ScalingTarget.of("web", "shop", "server"));
  private final Rhythms rhythms = new Rhythms(settings);

  /** The answers to the first queries need no further one. */
  private static final class Unused implements QueryApi {

    @Override
    public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
      throw new AssertionError(promQl);
    }

    @Override
    public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
      throw new AssertionError(promQl);
    }
  }

  /** Readings come a minute apart, and one of 0 has no samples. */
  @ParameterizedTest
  @CsvSource({"5 30 5 30, 5 5 5 5", "5 0 30 5, 5 5 5 5", "15 60 60, 15 15 60", "0 60 15, 15 60 15"})
  void aLongerIntervalThanTheMeasuredOneCountsAtItsSecondReading(String shown, String used) {
    List<String> intervals = new ArrayList<>();
    Instant now = Instant.EPOCH;
    for (String seconds : shown.split(" ", -1)) {
      double[] values = {seconds.equals("0") ? Double.NaN : Double.parseDouble(seconds)};
      SampleSeries series =
          new SampleSeries(Map.of(), new double[1], values).answering("scrape_interval");
      rhythms
          .learn(
              new Unused(),
              List.of(load),
              List.of(PrometheusAnswer.NONE.with(List.of(series))),
              now)
          .await()
          .indefinitely();
      intervals.add(Integer.toString(rhythms.spans(load.app()).scrapeSeconds()));
      now = now.plusSeconds(60);
    }

    assertThat(String.join(" ", intervals)).isEqualTo(used);
  }
}
