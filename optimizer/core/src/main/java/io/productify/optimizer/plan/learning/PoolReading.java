package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.outcomes.ServingReplicas;
import io.productify.optimizer.learn.pool.PoolWindow;
import io.productify.optimizer.learn.pool.Served;
import io.productify.optimizer.learn.pool.ShownCapacity;
import io.productify.optimizer.load.MetricsSource.MetricsReading;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.Series;
import java.util.Arrays;

/** The work of one replica in the newest minutes, where each counts its own requests. */
final class PoolReading {
  private static final int MINUTE = 60;

  /** The lowest use of a pool that may be full: one worker. */
  private static final double ONE_WORKER = 0.9;

  /** Fewer good answers than this share double by chance, which would look like help. */
  private static final double NO_ANSWERS = 0.1;

  private final MetricsReading reading;
  private final ResponseTimes times;
  private final PoolWindow window;
  private final ServingReplicas serving;
  private final double goodShare;
  private final int running;
  private final int spanSeconds;
  private final long end;

  /**
   * @param knownSeconds the response time of the last plan; 0 if there was none
   */
  PoolReading(PoolLearning.Read read, NewestInterval newest, int running, double knownSeconds) {
    this.reading = read.reading();
    this.times = read.times();
    this.running = running;
    this.serving = newest.intervals().serving();
    this.end = reading.window().grid().endEpochSecond();
    this.goodShare =
        newest
            .requests()
            .filter(seen -> seen.requests() > 0)
            .map(seen -> Math.max(0, 1 - seen.bad() / seen.requests()))
            .orElse(1.0);
    this.spanSeconds = read.outcomes().map(Outcomes::spanSeconds).orElse(MINUTE / 2);
    this.window =
        new PoolWindow(
            reading.window(),
            knownSeconds > 0 ? knownSeconds : ShownCapacity.UNTIMED_SECONDS,
            Math.min(MINUTE, spanSeconds / 2));
  }

  PoolWindow window() {
    return window;
  }

  boolean isTimed() {
    return reading.window().present().contains(Series.RESPONSE_TIME);
  }

  /** Returns the replicas whose work the newest rates surely show. */
  int fewest() {
    return Math.min(running, serving.since(end - spanSeconds).fewest());
  }

  /** Returns the most that may have shared the work of some seconds, also canaries and old ones. */
  private int most(int seconds) {
    int points = (seconds + spanSeconds) / reading.window().grid().stepSeconds() + 1;
    int reporters =
        reading.reporters().filter(all -> !all.proxies()).map(Reporters::counts).stream()
            .flatMapToInt(
                counts -> Arrays.stream(counts, Math.max(0, counts.length - points), counts.length))
            .max()
            .orElse(0);
    return Math.max(
        Math.max(1, reporters),
        Math.max(running, serving.since(end - seconds - spanSeconds).most()));
  }

  double startedShare(int seconds) {
    return serving.startedShare(running, end, seconds);
  }

  /** Returns the work of the last half minute. */
  Served newest() {
    double rate = window.load(MINUTE / 2) / Math.max(1, fewest());
    return new Served(
        Math.max(NO_ANSWERS, goodShare) * rate, rate > 0 ? rate * window.secondsOfMinute(0) : 0);
  }

  /** Returns the work of the busiest of the last minutes. */
  Served recent(double seconds) {
    double rate = window.highestLoad() / most(PoolWindow.MINUTES * MINUTE);
    return new Served(goodShare * rate, rate * seconds);
  }

  /**
   * Returns the work that the last minute proves. The duration of a request is counted only at its
   * completion.
   */
  Served proven() {
    if (!serving.areKnownSince(end - MINUTE - spanSeconds)
        || !reading.window().quality().measuresLoad()) {
      return Served.NONE;
    }
    double within = isTimed() ? MINUTE / (MINUTE + window.secondsOfMinute(0)) : 1;
    return new Served(
        goodShare * window.lastingLoad() / most(MINUTE),
        within
            * Math.min(window.lastingWorkers(), window.lastingLoad() * seconds())
            / most(MINUTE));
  }

  /** Returns the response time now, without that of closing streams. */
  double seconds() {
    return isTimed() ? times.seconds() : window.seconds();
  }

  /** Returns the workers of a replica that are surely busy now, with requests of a mean time. */
  double busy(double seconds) {
    double newest = window.load(MINUTE / 2);
    double load = Math.max(window.lastingLoad(), newest - Math.sqrt(newest / (MINUTE / 2.0)));
    return load * seconds / Math.max(1, Math.max(running, serving.since(end - spanSeconds).most()));
  }

  boolean hasABusyWorker() {
    return window.lastingWorkers() >= ONE_WORKER * fewest();
  }

  /** Returns the busy workers of all replicas if they rest as in a full pool; else 0. */
  double resting() {
    double workers = window.restingWorkers();
    return workers >= ONE_WORKER * running ? workers : 0;
  }
}
