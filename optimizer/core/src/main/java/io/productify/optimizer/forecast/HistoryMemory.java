package io.productify.optimizer.forecast;

import io.productify.optimizer.load.HistorySource;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.RefreshingCache;
import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BiFunction;

/** A cache for the load of the last weeks of each application. Thread-safe. */
public final class HistoryMemory implements Histories {

  /** One of so many reads is whole, and finds samples that were imported or deleted. */
  private static final int READS_OF_A_ROUND = 24;

  private final HistorySource source;
  private final HistorySettings settings;
  private final RefreshingCache<String, LoadHistory> histories;

  /** Creates an empty cache for a source that answers at once. */
  public HistoryMemory(HistorySource source, HistorySettings settings, int capacity) {
    this(source, settings, capacity, RefreshingCache.ENDLESS_PATIENCE);
  }

  /**
   * Creates an empty cache.
   *
   * @param capacity number of applications, at least 1
   * @param patience runs a task when the first plan of an application must go on without a history
   */
  public HistoryMemory(
      HistorySource source, HistorySettings settings, int capacity, Executor patience) {

    this.source = source;
    this.settings = settings;
    this.histories =
        new RefreshingCache<>(capacity, history -> settings.refreshSeconds(), patience);
  }

  @Override
  public CompletionStage<LoadHistory> history(ScalingTarget target, Instant now) {
    if (settings.days() == 0) {
      return CompletableFuture.completedStage(LoadHistory.NONE);
    }
    return histories
        .get(
            target.loadKey(),
            now,
            old -> read(target, settings.gridEndingAt(now), old.orElse(LoadHistory.NONE)))
        .thenApply(known -> known.orElse(LoadHistory.NONE));
  }

  /**
   * Returns why no count may fall: the first read is under way, so a daily rise would not be
   * foreseen.
   */
  @Override
  public Optional<String> doubt(ScalingTarget target) {
    return Optional.of("the history is not read yet")
        .filter(why -> histories.awaitsFirstRead(target.loadKey()));
  }

  private CompletionStage<LoadHistory> read(ScalingTarget target, TimeGrid whole, LoadHistory old) {
    int first = firstToRead(target, whole, old);
    return source
        .history(target, whole.part(first, whole.length()))
        .thenApply(read -> {
          BiFunction<LoadHistory, Series, LoadHistory> after =
              (known, series) ->
                  first == 0 || known.isEmpty()
                      ? historyOf(read, series)
                      : joined(known, historyOf(read, series), read.grid(), whole);
          return after
              .apply(old, Series.REQUEST_RATE)
              .servedBy(after.apply(old.replicas(), Series.READY_REPLICAS));
        });
  }

  /** A history of less than a day is cheap, and is always read whole. */
  private int firstToRead(ScalingTarget target, TimeGrid whole, LoadHistory old) {
    long end = old.grid().endEpochSecond();
    boolean continues =
        (long) old.length() * old.stepSeconds() >= LocalCalendar.DAY_SECONDS
            && old.stepSeconds() == whole.stepSeconds()
            && end <= whole.endEpochSecond()
            && round(target, end) == round(target, whole.endEpochSecond());
    return continues ? Math.max(0, whole.nearestIndex(end - settings.refreshSeconds())) : 0;
  }

  /** Each round begins with a whole read, at another time for each application. */
  private long round(ScalingTarget target, long epochSecond) {
    return Math.floorDiv(
        epochSecond / settings.refreshSeconds() + target.app().hashCode(), READS_OF_A_ROUND);
  }

  private static LoadHistory historyOf(MetricsWindow window, Series series) {
    return window
        .column(series)
        .map(values -> LoadHistory.fromFirstRate(window.grid(), values))
        .orElse(LoadHistory.NONE);
  }

  /** The first point of a read has none before it to be checked against, so its old value stays. */
  private static LoadHistory joined(
      LoadHistory old, LoadHistory newest, TimeGrid read, TimeGrid whole) {
    double[] rates = new double[whole.length()];
    for (int i = 0; i < rates.length; i++) {
      long at = whole.epochSecondAt(i);
      rates[i] = (at > read.startEpochSecond() ? newest : old).at(at);
    }
    return LoadHistory.fromFirstRate(whole, rates);
  }

  /**
   * Length, resolution and age of a history.
   *
   * @param days length, 0 to 60 days; 0 for no history
   * @param leastStepSeconds minimum distance between two points, 60 to 3600 seconds
   * @param refreshSeconds age at which it is read again, 60 to 86400 seconds
   */
  public record HistorySettings(int days, int leastStepSeconds, int refreshSeconds) {

    /**
     * Points of one application: 9 kB, which ten thousand applications can have, and below the
     * 11,000 that Prometheus answers. A day and its harmonics need no finer grid.
     */
    static final int MAX_POINTS = 4320;

    private static final int SECONDS_PER_DAY = 86_400;

    public HistorySettings {
      requireWithin("history-days", days, 0, 60);
      requireWithin("history-step-seconds", leastStepSeconds, 60, 3600);
      requireWithin("history-refresh-seconds", refreshSeconds, 60, SECONDS_PER_DAY);
    }

    private static void requireWithin(String key, int value, int least, int most) {
      if (value < least || value > most) {
        throw new IllegalArgumentException(
            "optimizer." + key + " must be " + least + " to " + most + ", was " + value);
      }
    }

    /** 14 days in steps of five minutes, read once an hour. */
    public static HistorySettings defaults() {
      return new HistorySettings(14, 300, 3600);
    }

    /**
     * Returns the seconds between two points: the least number that is not below the configured
     * one, that keeps to the bound on points, and that divides a day, so that every day has the
     * same points.
     */
    public int stepSeconds() {
      int step = Math.max(leastStepSeconds, (days * SECONDS_PER_DAY + MAX_POINTS - 1) / MAX_POINTS);
      while (SECONDS_PER_DAY % step != 0) {
        step++;
      }
      return step;
    }

    /** Returns the points to read; only for a history of at least a day. */
    TimeGrid gridEndingAt(Instant now) {
      return TimeGrid.endingAt(now, stepSeconds(), days * SECONDS_PER_DAY / stepSeconds());
    }
  }
}
