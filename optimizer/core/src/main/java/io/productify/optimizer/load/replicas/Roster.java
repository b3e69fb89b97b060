package io.productify.optimizer.load.replicas;

import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.replicas.ReplicaSeries.Age;
import io.productify.optimizer.load.replicas.ReplicaSeries.Life;
import io.productify.optimizer.load.source.LabelMatcher;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Says what each {@link Replica} of a workload is, and makes a window of them. It remembers their
 * ages, so that a reading needs only the newest points. Thread-safe.
 */
public final class Roster {

  private CallerCounts counts = CallerCounts.NONE;
  private Map<String, Age> ages = Map.of();
  private Optional<LabelMatcher> own = Optional.empty();
  private Optional<String> doubt = Optional.empty();
  private Set<String> staying = Set.of();
  private Imbalance imbalance = Imbalance.NONE;
  private long countedEpochSecond = Long.MIN_VALUE;

  /** Takes the count of the caller, before the window that ends at this time is read. */
  public synchronized void expect(int running, long epochSecond) {
    counts = counts.after(running, epochSecond);
    countedEpochSecond = epochSecond;
  }

  /**
   * Tells whether a grid ends before the present window, so that the known ages are of no use for
   * it.
   */
  public synchronized boolean isPast(TimeGrid grid) {
    return grid.endEpochSecond() < countedEpochSecond;
  }

  /**
   * Returns the columns of a window. An unknown replica that runs at the first point is taken for
   * warm.
   */
  public synchronized Map<Series, double[]> columns(List<ReplicaSeries> replicas, TimeGrid grid) {
    boolean[] readiness = new boolean[grid.length()];
    for (ReplicaSeries one : replicas) {
      for (int i = 0; i < readiness.length; i++) {
        readiness[i] |= one.ready()[i] >= 0;
      }
    }
    List<Life> lives =
        replicas.stream()
            .map(one ->
                one.life(
                    grid,
                    isPast(grid) ? Age.UNKNOWN : ages.getOrDefault(one.name(), Age.UNKNOWN),
                    point -> readiness[point]))
            .toList();
    if (!isPast(grid) && !lives.isEmpty()) {
      remember(lives);
    }
    List<Life> ours =
        lives.stream()
            .filter(one -> own.map(condition -> Namesakes.meets(one, condition)).orElse(true))
            .toList();
    Map<Series, double[]> columns = new EnumMap<>(Series.class);
    for (int i = 0; i < grid.length(); i++) {
      int point = i;
      valuesAt(ours, point, grid.epochSecondAt(point))
          .forEach((series, value) ->
              columns.computeIfAbsent(series, any -> grid.missing())[point] = value);
    }
    if (!isPast(grid) && !ours.isEmpty()) {
      imbalance = imbalance.after(ours, grid);
      Arrays.fill(
          columns.computeIfAbsent(Series.IMBALANCE, any -> grid.missing()), imbalance.busiest());
    }
    return columns;
  }

  private Map<Series, Double> valuesAt(List<Life> lives, int point, long epochSecond) {
    boolean recent = epochSecond + CallerCounts.RECENT_SECONDS >= countedEpochSecond;
    Map<Series, Double> values =
        new Replicas(lives.stream().map(one -> one.points().get(point)).toList())
            .counted(counts.running())
            .values(recent ? counts.most() : Integer.MAX_VALUE);
    long restarts =
        lives.stream()
            .flatMap(one -> one.series().restarts().values().stream())
            .filter(column -> column[point] > 0)
            .count();
    values.put(Series.RESTARTS, restarts == 0 ? Double.NaN : (double) restarts);
    long unready = lives.stream().filter(one -> one.isUnready(point)).count();
    values.put(Series.UNREADY_REPLICAS, unready == 0 ? Double.NaN : (double) unready);
    return values;
  }

  private void remember(List<Life> lives) {
    ages =
        lives.stream().collect(Collectors.toUnmodifiableMap(one -> one.series().name(), Life::age));
    staying =
        lives.stream()
            .filter(one -> one.newest().stays())
            .map(one -> one.series().name())
            .collect(Collectors.toUnmodifiableSet());
    Namesakes namesakes = Namesakes.among(lives, counts);
    // Missing samples of the caller's replicas do not make the others its own.
    boolean unscraped =
        own.filter(known ->
                namesakes.count(known) == 0
                    && lives.stream().anyMatch(one -> Namesakes.meets(one, known)))
            .isPresent();
    own = unscraped ? own : namesakes.own(own);
    int working =
        new Replicas(lives.stream().map(Life::newest).toList())
            .counted(counts.running())
            .working()
            .size();
    doubt =
        own.isPresent() || working > counts.most()
            ? Optional.of(namesakes.remark(own))
            : Optional.empty();
  }

  /** Returns the condition that leaves out the replicas of others; empty if there are none. */
  public synchronized Optional<LabelMatcher> own() {
    return own;
  }

  /** Returns why no count may fall: more replicas work than the caller runs. */
  public synchronized Optional<String> doubt() {
    return doubt;
  }

  /** Returns the names of the replicas that start or serve at the newest point. */
  public synchronized Set<String> staying() {
    return staying;
  }
}
