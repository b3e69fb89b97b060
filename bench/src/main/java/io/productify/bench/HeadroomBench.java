package io.productify.bench;

import io.productify.optimizer.forecast.ForecastTask;
import io.productify.optimizer.forecast.LoadHistory;
import io.productify.optimizer.forecast.LoadWindow;
import io.productify.optimizer.forecast.LocalCalendar;
import io.productify.optimizer.forecast.fit.TreeCache;
import io.productify.optimizer.forecast.trees.TreeModel;
import io.productify.optimizer.learn.headroom.HeadroomEstimator;
import io.productify.optimizer.learn.headroom.HeadroomTask;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.TimeGrid;
import java.lang.ref.Reference;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;
import java.util.Random;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Measures the time and the memory of a service level and of boosted trees, with two weeks of
 * opening hours.
 */
public final class HeadroomBench {

  private static final int APPLICATIONS = 300;
  private static final int FITS = 60;
  private static final Instant NOW = Instant.parse("2026-01-15T12:00:00Z");

  private HeadroomBench() {}

  public static void main(String[] arguments) {
    // Loads and compiles the classes.
    medianMillis(estimators(), NOW);
    long before = heapBytes();
    List<HeadroomEstimator> book = estimators();
    print("first choice over 14 days: %.1f ms", medianMillis(book, NOW));
    double later = 0;
    for (int minute = 1; minute <= 60; minute++) {
      later = medianMillis(book, NOW.plusSeconds(60L * minute));
    }
    print("a later request: %.3f ms", later);
    try {
      print("memory of an application: %.1f kB", (heapBytes() - before) / 1000.0 / APPLICATIONS);
    } finally {
      Reference.reachabilityFence(book);
    }
    trees("opening hours", HeadroomBench::rates);
    trees("two periodic jobs", HeadroomBench::twoJobs);
  }

  private static void trees(String name, Function<TimeGrid, double[]> load) {
    TimeGrid week = TimeGrid.endingAt(NOW, 15, TreeCache.DEFAULT_POINTS);
    LoadWindow history = new LoadWindow(week, load.apply(week));
    Supplier<TreeModel> fit = () -> TreeModel.fit(history, LocalCalendar.UTC, 960).orElseThrow();
    long start = System.nanoTime();
    List<TreeModel> models = new ArrayList<>(Stream.generate(fit).limit(FITS).toList());
    print(name + ", a fit of the trees: %.0f ms", (System.nanoTime() - start) / 1e6 / FITS);
    try {
      long with = heapBytes();
      models.clear();
      print(name + ", trees and usual day: %.1f kB", (with - heapBytes()) / 1000.0 / FITS);
    } finally {
      Reference.reachabilityFence(models);
      Reference.reachabilityFence(history);
    }
  }

  /** Returns a load of which the trees can learn much, so that they are large. */
  private static double[] twoJobs(TimeGrid grid) {
    return IntStream.range(0, grid.length())
        .mapToDouble(i -> 100 + (i % 37 < 15 ? 300 : 0) + (i % 101 < 40 ? 500 : 0))
        .toArray();
  }

  private static List<HeadroomEstimator> estimators() {
    return Stream.generate(HeadroomEstimator::new).limit(APPLICATIONS).toList();
  }

  private static double medianMillis(List<HeadroomEstimator> book, Instant now) {
    TimeGrid window = TimeGrid.endingAt(now, 15, 960);
    TimeGrid history = TimeGrid.endingAt(now, 300, 4032);
    ForecastTask.Past past =
        new ForecastTask.Past(
            new LoadHistory(history, rates(history)), LocalCalendar.in(ZoneId.of("Europe/Berlin")));
    double[] medians = new double[41];
    Arrays.fill(medians, 1000);
    HeadroomTask task =
        new HeadroomTask(
            new LoadWindow(window, rates(window)),
            past,
            medians,
            new HeadroomTask.Pace(1, 4, 0),
            50,
            5000,
            22,
            99.9,
            7,
            0,
            DataQuality.COMPLETE);
    double[] millis = new double[APPLICATIONS];
    for (int app = 0; app < APPLICATIONS; app++) {
      long start = System.nanoTime();
      book.get(app).estimate(task, OptionalDouble.empty());
      millis[app] = (System.nanoTime() - start) / 1e6;
    }
    Arrays.sort(millis);
    return millis[APPLICATIONS / 2];
  }

  private static double[] rates(TimeGrid grid) {
    Random noise = new Random(grid.endEpochSecond());
    double[] rates = new double[grid.length()];
    Arrays.setAll(
        rates,
        i ->
            (grid.epochSecondAt(i) % 86_400 > 6 * 3600 ? 1000 : 100)
                * (1 + 0.03 * noise.nextGaussian()));
    return rates;
  }

  private static long heapBytes() {
    System.gc();
    return Runtime.getRuntime().totalMemory() - Runtime.getRuntime().freeMemory();
  }

  private static void print(String format, double figure) {
    System.out.println(String.format(Locale.ROOT, format, figure));
  }
}
