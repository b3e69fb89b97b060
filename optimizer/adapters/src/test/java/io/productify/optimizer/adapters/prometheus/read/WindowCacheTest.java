package io.productify.optimizer.adapters.prometheus.read;

import static org.assertj.core.api.Assertions.assertThat;

import io.productify.optimizer.adapters.prometheus.queries.ScrapedLoad;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntToLongFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WindowCacheTest {

  private static final double NONE = Double.NaN;
  private final WindowCache memory = new WindowCache(600, 100);

  /** Six points, 10 seconds apart, the last at {@code end}. */
  private static TimeGrid six(long end) {
    return new TimeGrid(end - 50, 10, 6);
  }

  private TimeGrid toRead(String app, TimeGrid whole) {
    return memory.toRead(app, whole, 2);
  }

  private void keep(String app, MetricsWindow window) {
    memory.keep(app, scraped(window));
  }

  private Optional<MetricsWindow> join(String app, MetricsWindow tail, TimeGrid whole) {
    return memory.join(app, scraped(tail), whole).map(ScrapedLoad::window);
  }

  private static ScrapedLoad scraped(MetricsWindow window) {
    return new ScrapedLoad(window, new int[window.grid().length()]);
  }

  @Test
  void readsAgainSinceTheLastPointThatLackedNoReporter() {
    memory.keep(
        "shop", new ScrapedLoad(window(six(1000), 1, 2, 3, 4, 5, 6), new int[] {7, 7, 7, 7, 4, 4}));
    assertThat(toRead("shop", six(1000))).isEqualTo(new TimeGrid(960, 10, 5));
  }

  @Test
  void aWindowIsFilledInParts() {
    ScrapedLoad begun =
        memory.begin("shop", scraped(window(new TimeGrid(990, 10, 2), 5, 6)), six(1000));
    assertThat(rate(begun.window())).containsExactly(NONE, NONE, NONE, NONE, 5, 6);
    memory.fill("shop", scraped(window(new TimeGrid(970, 10, 2), 3, 4)));
    memory.fill("shop", scraped(window(new TimeGrid(950, 10, 2), 0, 1).with(HALF)));
    assertThat(rate(join("shop", window(new TimeGrid(1000, 10, 1), 6), six(1000)).orElseThrow()))
        .containsExactly(NONE, NONE, 3, 4, 5, 6);
  }

  @Test
  void noRefreshIsDueWhileAWindowWaitsForItsOlderParts() {
    memory.begin(
        "shop", scraped(window(new TimeGrid(990, 10, 2), 5, 6)), new TimeGrid(10, 10, 100));
    TimeGrid later = new TimeGrid(610, 10, 100);

    assertThat(memory.startsFilling("shop")).isTrue();
    assertThat(memory.startsFilling("shop")).isFalse();
    assertThat(toRead("shop", later).startEpochSecond()).isEqualTo(980);

    memory.endFilling("shop");
    assertThat(toRead("shop", later)).isEqualTo(later);
  }

  private static MetricsWindow window(TimeGrid grid, double... rate) {
    return new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rate));
  }

  private static double[] rate(MetricsWindow window) {
    return window.column(Series.REQUEST_RATE).orElseThrow();
  }

  @Test
  void readsTheWholeWindowOfAnUnknownApplication() {
    assertThat(toRead("shop", six(1000))).isEqualTo(six(1000));
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    assertThat(toRead("other", six(1000))).isEqualTo(six(1000));
  }

  @Test
  void readsFromTwoStepsBeforeTheNewestSample() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    assertThat(toRead("shop", six(1000))).isEqualTo(new TimeGrid(980, 10, 3));
    assertThat(toRead("shop", six(1020))).isEqualTo(new TimeGrid(980, 10, 5));
  }

  @Test
  void readsOnFromTheLastSampleAfterAGap() {
    keep("shop", window(six(1000), 1, 2, 3, 4, NONE, NONE));
    assertThat(toRead("shop", six(1000))).isEqualTo(new TimeGrid(960, 10, 5));
  }

  @Test
  void readsTheWholeWhenTheTailReachesBeyondIt() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    assertThat(toRead("shop", six(1030))).isEqualTo(six(1030));
  }

  @Test
  void readsTheWholeWhenTimeWentBackOrTheStepChanged() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    assertThat(toRead("shop", six(990))).isEqualTo(six(990));
    TimeGrid finer = new TimeGrid(990, 5, 6);
    assertThat(toRead("shop", finer)).isEqualTo(finer);
  }

  @Test
  void noticesAClockThatWasSetBack() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, NONE));
    assertThat(memory.isAheadOf(six(1000))).isFalse();
    assertThat(memory.isAheadOf(six(970))).as("a step and 10 s before the sample").isFalse();
    assertThat(memory.isAheadOf(six(960))).isTrue();
  }

  @Test
  void readsFortyStepsBackWhileThereIsNoRate_andTheWholeWhenOneBegins() {
    keep("shop", new MetricsWindow(new TimeGrid(0, 10, 101), Map.of()));
    TimeGrid whole = new TimeGrid(10, 10, 101);
    TimeGrid end = new TimeGrid(600, 10, 42);
    assertThat(toRead("shop", whole)).isEqualTo(end);
    MetricsWindow joined = join("shop", new MetricsWindow(end, Map.of()), whole).orElseThrow();
    assertThat(joined.present()).isEmpty();

    assertThat(join("shop", window(end, new double[42]), whole)).isEmpty();
    assertThat(toRead("shop", whole)).isEqualTo(whole);
  }

  @Test
  void applicationsThatBeganTogetherAreReadWholeAtDifferentTimes_afterHalfToAllOfTheLimit() {
    List<String> apps = IntStream.range(0, 100).mapToObj(number -> "shop" + number).toList();
    apps.forEach(app -> keep(app, window(new TimeGrid(0, 10, 101), new double[101])));
    IntToLongFunction dueAfter =
        seconds -> {
          TimeGrid whole = new TimeGrid(seconds, 10, 101);
          return apps.stream().filter(app -> toRead(app, whole).equals(whole)).count();
        };

    assertThat(dueAfter.applyAsLong(290)).isZero();
    assertThat(dueAfter.applyAsLong(600)).isEqualTo(100);
    for (int seconds = 300; seconds <= 600; seconds += 10) {
      assertThat(dueAfter.applyAsLong(seconds) - dueAfter.applyAsLong(seconds - 10))
          .as("an even share of a step is 3.3")
          .isLessThan(10);
    }
  }

  @Test
  void joinsTheTail() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    MetricsWindow tail = window(new TimeGrid(980, 10, 5), 4, 5, 7, 8, 9);
    MetricsWindow joined = join("shop", tail, six(1020)).orElseThrow();
    assertThat(joined.grid()).isEqualTo(six(1020));
    assertThat(rate(joined))
        .as("the tail decides where both answer")
        .containsExactly(3, 4, 5, 7, 8, 9);
    assertThat(toRead("shop", six(1020))).isEqualTo(new TimeGrid(1000, 10, 3));
  }

  @Test
  void joinsSeriesThatBeginOrEnd() {
    double[] waiting = {1, 1, 1, 1, 1, 1};
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6).with(Series.QUEUE_WAITING, waiting));
    MetricsWindow tail =
        window(new TimeGrid(980, 10, 4), 4, 5, 6, 7)
            .with(Series.ACTIVATOR_PENDING_REQUESTS, new double[] {NONE, NONE, 2, 2});
    MetricsWindow joined = join("shop", tail, six(1010)).orElseThrow();
    assertThat(joined.column(Series.QUEUE_WAITING).orElseThrow())
        .containsExactly(1, 1, NONE, NONE, NONE, NONE);
    assertThat(joined.column(Series.ACTIVATOR_PENDING_REQUESTS).orElseThrow())
        .containsExactly(NONE, NONE, NONE, NONE, 2, 2);
  }

  @Test
  void doesNotJoinATailWithoutTheNewestKnownSample() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    MetricsWindow tail = window(new TimeGrid(980, 10, 4), NONE, NONE, NONE, 1);
    assertThat(join("shop", tail, six(1010))).isEmpty();
    assertThat(toRead("shop", six(1010))).isEqualTo(six(1010));
  }

  @Test
  void doesNotJoinAnEmptyTail() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    MetricsWindow tail = new MetricsWindow(new TimeGrid(980, 10, 3), Map.of());
    assertThat(join("shop", tail, six(1000))).isEmpty();
  }

  @Test
  void manyJoinsGiveTheSameWindowAsOneRead() {
    double[] all = new double[200];
    Arrays.setAll(all, i -> i * i % 17);
    keep("shop", window(six(50), Arrays.copyOfRange(all, 0, 6)));
    for (int end = 6; end < 200; end++) {
      TimeGrid whole = six(end * 10L);
      TimeGrid part = toRead("shop", whole);
      double[] read = Arrays.copyOfRange(all, end + 1 - part.length(), end + 1);
      MetricsWindow answer = window(part, read);
      if (part.equals(whole)) {
        keep("shop", answer);
      } else {
        answer = join("shop", answer, whole).orElseThrow();
      }
      assertThat(rate(answer)).containsExactly(Arrays.copyOfRange(all, end - 5, end + 1));
    }
  }

  private static final DataQuality HALF =
      DataQuality.of(DataQuality.Defect.PARTIAL, "half is missing");

  @Test
  void aTailInDoubtLeavesTheWindowInDoubtUntilTheWholeIsRead() {
    keep("shop", window(six(1000), 1, 2, 3, 4, 5, 6));
    MetricsWindow half = window(new TimeGrid(980, 10, 4), 2, 2, 3, 3).with(HALF);
    MetricsWindow joined = join("shop", half, six(1010)).orElseThrow();
    assertThat(joined.quality()).isEqualTo(HALF);
    assertThat(toRead("shop", six(1020)))
        .as("a long outage does not have the whole read each time")
        .isEqualTo(new TimeGrid(990, 10, 4));
    MetricsWindow sound = window(new TimeGrid(990, 10, 4), 6, 7, 8, 9);
    assertThat(join("shop", sound, six(1020)))
        .as("what lies before the tail was read by half")
        .isEmpty();
    assertThat(toRead("shop", six(1020))).isEqualTo(six(1020));
  }

  @Test
  void onlyAWindowWithAGapIsReadWholeAfterTenMinutes() {
    WindowCache cache = new WindowCache(14_400, 2);
    MetricsWindow window = window(new TimeGrid(0, 600, 4), 1, 2, 3, 4);
    cache.keep("whole", new ScrapedLoad(window, new int[] {1, 1, 1, 1}));
    cache.keep("gap", new ScrapedLoad(window, new int[] {1, 0, 1, 1}));
    TimeGrid next = new TimeGrid(600, 600, 4);

    assertThat(cache.toRead("whole", next, 0).length()).isEqualTo(2);
    assertThat(cache.toRead("gap", next, 0)).isEqualTo(next);
  }

  @ParameterizedTest
  @CsvSource({"4, 2", "8, 4"})
  void soIsOneWhoseOverlapShowsThatOlderSamplesHaveCome(double again, int points) {
    WindowCache cache = new WindowCache(14_400, 1);
    TimeGrid whole = new TimeGrid(0, 600, 4);
    cache.keep("shop", new ScrapedLoad(window(whole, 1, 2, 3, 4), new int[] {1, 1, 1, 1}));

    cache.join("shop", new ScrapedLoad(window(whole.part(3, 4), again), new int[] {1}), whole);

    assertThat(cache.toRead("shop", new TimeGrid(600, 600, 4), 0).length()).isEqualTo(points);
  }
}
