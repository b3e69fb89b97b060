package io.productify.optimizer.adapters.prometheus.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.productify.optimizer.adapters.prometheus.client.Access;
import io.productify.optimizer.adapters.prometheus.client.Endpoint;
import io.productify.optimizer.adapters.prometheus.client.PrometheusAnswer;
import io.productify.optimizer.adapters.prometheus.client.QueryApi;
import io.productify.optimizer.adapters.prometheus.client.QueryFailure;
import io.productify.optimizer.adapters.prometheus.client.SampleSeries;
import io.productify.optimizer.adapters.prometheus.discovery.ConventionSearch;
import io.productify.optimizer.adapters.prometheus.discovery.Rhythms;
import io.productify.optimizer.adapters.prometheus.promql.Dialect;
import io.productify.optimizer.adapters.prometheus.queries.Load;
import io.productify.optimizer.adapters.prometheus.settings.PrometheusSettings;
import io.productify.optimizer.adapters.prometheus.settings.SeriesSettings;
import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Identity;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.source.NamedLoad;
import io.productify.optimizer.testing.Await;
import io.smallrye.mutiny.Uni;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The selectors and times of sample reads. {@code RealBatchesTest} compares their answers. */
class SampleReaderTest {

  private static final Instant NOW = Instant.parse("2026-01-05T12:00:00Z");

  private final PrometheusSettings settings =
      new PrometheusSettings(
          new Endpoint("http://localhost", Await.LIMIT_MILLIS, Optional.empty(), Access.open()),
          WindowSettings.defaults(),
          SeriesSettings.defaults());
  private final Rhythms rhythms = new Rhythms(settings);
  private final Pods store = new Pods();
  private final SampleReader reader =
      new SampleReader(store, rhythms, settings.limits(), 3_000_000);
  private final List<Load> loads = Stream.of("one", "two").map(this::load).toList();

  /** Answers each selector with the same pods in each namespace that it names. */
  private static final class Pods implements QueryApi {
    private final List<String> ofRequests = new ArrayList<>();
    private int pods = 1;
    private int scrapeSeconds = 15;
    private DoubleUnaryOperator counted = second -> second;
    private List<String> warnings = List.of();
    private boolean late;

    @Override
    public Uni<PrometheusAnswer> range(List<String> asked, String promQl, TimeGrid grid) {
      throw new AssertionError(promQl);
    }

    @Override
    public Uni<PrometheusAnswer> instant(List<String> asked, String promQl, Instant at) {
      return Uni.createFrom().item(one("samples in a range", 2));
    }

    @Override
    public Uni<PrometheusAnswer> samples(List<String> asked, String promQl, Instant at) {
      if (promQl.contains("_count")) {
        ofRequests.add(promQl);
      }
      if (late) {
        return Uni.createFrom().failure(new IllegalStateException(new TimeoutException()));
      }
      double[] times =
          DoubleStream.iterate(
                  (double) at.getEpochSecond() - 181,
                  time -> time < (double) at.getEpochSecond(),
                  time -> time + scrapeSeconds)
              .toArray();
      double[] values = DoubleStream.of(times).map(counted).toArray();
      List<SampleSeries> series =
          Stream.of("one", "two")
              .filter(promQl::contains)
              .flatMap(namespace ->
                  IntStream.range(0, pods)
                      .mapToObj(pod -> Map.of("namespace", namespace, "pod", "p" + pod)))
              .map(labels -> new SampleSeries(labels, times, values))
              .toList();
      return Uni.createFrom().item(new PrometheusAnswer(asked, series, warnings));
    }
  }

  private static PrometheusAnswer one(String query, double value) {
    return PrometheusAnswer.NONE.with(
        List.of(new SampleSeries(Map.of(), new double[1], new double[] {value}).answering(query)));
  }

  private Load load(String namespace) {
    ScalingTarget target =
        ScalingTarget.of(
            "web",
            new Identity(
                "shop", namespace, "", Optional.of(new NamedLoad("micrometer", "shop")), List.of()),
            "");
    Load all = Load.assumed(settings, target);
    SeriesSettings found =
        ConventionSearch.of(all.queries(Dialect.NEWEST).ofSource().orElseThrow())
            .narrowed(List.of(new ConventionSearch.Sighting(0, Set.of(), false, 0)));
    return all.with(found, all.spans());
  }

  /** Returns the queries of the counter of requests. */
  private List<String> read(int second) {
    assertThat(batch(second).sampled()).hasSize(loads.size());
    return store.ofRequests;
  }

  private SampledBatch batch(int second) {
    store.ofRequests.clear();
    TimeGrid grid = TimeGrid.endingAt(NOW.plusSeconds(second), 15, 5);
    return reader
        .read(loads, new SampleReader.Wanted(grid, List.of(), Dialect.NEWEST))
        .await()
        .atMost(Await.LIMIT);
  }

  @Test
  void aLoadWithTooManySeriesIsNotDownloadedAgain() {
    store.pods = 3000;
    read(0);

    for (int second : new int[] {900, 1800, 2700}) {
      assertThat(batch(second).sampled()).isEmpty();
      assertThat(store.ofRequests).isEmpty();
    }
  }

  @Test
  void aTimeoutBeginsAPause() {
    store.late = true;
    assertThatThrownBy(() -> batch(0)).matches(QueryFailure::isLate);

    assertThat(batch(15).sampled()).isEmpty();
    assertThat(store.ofRequests).isEmpty();
  }

  /** A minute of points, with 40 scrapes or two minutes before them. */
  @Test
  void aLongRangeIsReadAtFirstAfterAGapAndWhileACounterHasGoneBack() {
    assertThat(read(0)).singleElement().asString().endsWith("[660s]");
    assertThat(read(15)).singleElement().asString().endsWith("[180s]");
    assertThat(read(300)).singleElement().asString().endsWith("[660s]");

    store.counted = second -> second % 100;
    assertThat(read(315)).singleElement().asString().endsWith("[180s]");
    assertThat(read(330)).singleElement().asString().endsWith("[660s]");
  }

  @Test
  void aPartialAnswerDoesNotShowThatNoCounterWentBack() {
    store.warnings = List.of("a shard is missing");
    read(0);

    assertThat(read(15)).singleElement().asString().endsWith("[660s]");
  }

  @Test
  void loadsWithManySeriesAreReadOneAfterTheOther() {
    store.pods = 1000;
    assertThat(read(0)).hasSize(1);

    assertThat(read(15)).hasSize(2);
  }

  @ParameterizedTest
  @CsvSource({"15, 1, false", "30, 1, true", "15, 60, true"})
  void theRhythmIsAskedForOnlyIfTheSamplesShowAnother(
      int scrapeSeconds, int flushSeconds, boolean due) {
    Load load = loads.get(0);
    rhythms
        .learn(store, List.of(load), List.of(one("scrape_interval", 15)), NOW)
        .await()
        .atMost(Await.LIMIT);
    store.scrapeSeconds = scrapeSeconds;
    store.counted = second -> Math.floor((second + 1) / flushSeconds);

    read(600);

    assertThat(rhythms.isDue(load.app(), NOW.plusSeconds(600))).isEqualTo(due);
  }
}
