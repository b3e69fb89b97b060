package io.productify.optimizer.adapters.recorded;

import io.productify.optimizer.adapters.prometheus.settings.WindowSettings;
import io.productify.optimizer.load.Allocation;
import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsSource;
import io.productify.optimizer.load.MetricsSource.MetricsQuery;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.IntStream;

/**
 * Replays recorded loads from the class path as if they happened now.
 *
 * <p>A recording is played in a loop, also before {@code start}: its last row is the newest one at
 * {@code start}. An application gets the recording with its own name, or else the diurnal one. As
 * in Nomad, there is no allocation while no replica runs.
 */
public final class RecordedMetricsSource implements MetricsSource, HistorySource {

  /** Recordings on the class path; the first is the one for an application without its own. */
  public static final List<String> RECORDINGS =
      List.of("diurnal", "bursty", "idle", "queue-heavy", "cold-start", "bookshop");

  private static final double LAST_ROW_SECONDS = 60;

  private final WindowSettings window;
  private final double speed;
  private final Instant start;
  private final Map<String, RecordedLoad> recordings = new LinkedHashMap<>();

  /**
   * Loads all recordings, which takes seconds.
   *
   * @param speed recorded seconds that pass in one second
   * @param start time at which the recordings end and begin again
   */
  public RecordedMetricsSource(WindowSettings window, double speed, Instant start) {
    if (!(speed > 0 && speed <= 86_400)) {
      throw new IllegalArgumentException(
          "optimizer.test-data-speed must be above 0 and at most 86400, was " + speed);
    }
    this.window = window;
    this.speed = speed;
    this.start = start;
    RECORDINGS.forEach(name -> recordings.put(name, RecordedLoad.load(name)));
  }

  @Override
  public CompletionStage<MetricsReading> read(MetricsQuery query) {
    TimeGrid grid = TimeGrid.endingAt(query.now(), window.stepSeconds(), window.points());
    RecordedLoad recording = recordingOf(query.target());
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    for (Series series : Series.exported()) {
      columns.put(series, column(grid, at -> recording.value(series, at)));
    }
    Optional<Allocation> allocation =
        query.currentReplicas() == 0
            ? Optional.empty()
            : recording.allocation(position(grid.endEpochSecond()));
    return CompletableFuture.completedFuture(
        new MetricsReading(new MetricsWindow(grid, columns), allocation));
  }

  /**
   * {@inheritDoc}
   *
   * <p>Each rate is the mean over the step before it, as from Prometheus. If a recording is played
   * so fast that a step covers whole days, the history shows no daily pattern.
   */
  @Override
  public CompletionStage<MetricsWindow> history(ScalingTarget target, TimeGrid grid) {
    RecordedLoad recording = recordingOf(target);

    double recordedSeconds = grid.stepSeconds() * speed;
    double[] rate = column(grid, at -> recording.mean(Series.REQUEST_RATE, at, recordedSeconds));
    return CompletableFuture.completedFuture(
        new MetricsWindow(grid, Map.of(Series.REQUEST_RATE, rate)));
  }

  private RecordedLoad recordingOf(ScalingTarget target) {
    RecordedLoad own = recordings.get(target.name());
    return own == null ? recordings.values().iterator().next() : own;
  }

  private double[] column(TimeGrid grid, DoubleUnaryOperator atPosition) {
    return IntStream.range(0, grid.length())
        .mapToDouble(i -> position(grid.epochSecondAt(i)))
        .map(atPosition)
        .toArray();
  }

  /** Returns the position of a moment in the recording, seconds; negative before its start. */
  private double position(long epochSecond) {
    double sinceStart = epochSecond - (start.getEpochSecond() + start.getNano() * 1e-9);
    return sinceStart * speed - LAST_ROW_SECONDS;
  }
}
