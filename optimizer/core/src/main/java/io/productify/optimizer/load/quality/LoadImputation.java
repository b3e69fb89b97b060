package io.productify.optimizer.load.quality;

import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Reporters;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.quality.ReporterScan.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the whole load from a sum over some of its reporters. It remembers what the store does not
 * know: how many replicas ran at each time of the window. Immutable.
 *
 * @param counts the running replicas that the requests have told, oldest first
 * @param endEpochSecond end of the last window
 * @param atStart what was expected at the start of that window; empty if no count was known there
 */
public record LoadImputation(
    List<Count> counts, long endEpochSecond, Optional<Expectation> atStart) {

  /** Before the first request. */
  public static final LoadImputation NEW = new LoadImputation(List.of(), 0, Optional.empty());

  /**
   * A number of running replicas. It changed between two requests.
   *
   * @param sinceEpochSecond the earliest time at which it can have begun
   * @param toldEpochSecond the latest one
   */
  public record Count(int replicas, long sinceEpochSecond, long toldEpochSecond) {}

  /**
   * A window with the whole load, as far as it can be known.
   *
   * @param next the memory for the next request
   */
  public record Imputed(MetricsWindow window, LoadImputation next) {}

  /** Removes false spikes from the request rate, and adds the load of missing reporters. */
  public Imputed impute(MetricsWindow window, Reporters reporters, int replicas) {
    TimeGrid grid = window.grid();
    boolean continued =
        endEpochSecond >= grid.startEpochSecond()
            && endEpochSecond <= grid.epochSecondAt(grid.length());
    LoadImputation known = continued ? this : NEW;
    List<Count> told = known.countsWith(replicas, grid);
    Optional<double[]> column = window.column(Series.REQUEST_RATE);
    if (column.isEmpty()) {
      return new Imputed(window, new LoadImputation(told, grid.endEpochSecond(), Optional.empty()));
    }
    double[] rates = column.get();
    DataQuality newest = FalseSpikes.remove(rates, reporters, replicas);
    ReporterScan scan = new ReporterScan(grid, rates, reporters);
    Optional<Expectation> first = scan.run(told, known.atStart);
    return new Imputed(
        window.with(Series.REQUEST_RATE, rates).with(scan.quality().and(newest)),
        new LoadImputation(told, grid.endEpochSecond(), first));
  }

  private List<Count> countsWith(int replicas, TimeGrid grid) {
    long end = grid.endEpochSecond();
    if (counts.isEmpty()) {
      return List.of(new Count(replicas, end, end));
    }
    if (counts.getLast().replicas() == replicas) {
      return counts;
    }
    List<Count> all = new ArrayList<>(counts);
    all.add(new Count(replicas, Math.min(end, endEpochSecond + 1), end));
    while (all.size() > 1 && all.get(1).sinceEpochSecond() <= grid.startEpochSecond()) {
      all.remove(0);
    }
    return List.copyOf(all);
  }
}
