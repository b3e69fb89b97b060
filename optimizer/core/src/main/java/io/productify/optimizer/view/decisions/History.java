package io.productify.optimizer.view.decisions;

import io.productify.optimizer.load.ScalingTarget;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.pipeline.Circumstances;
import io.productify.optimizer.pipeline.DecisionSummary;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * A span of time of one application, summed up from its decisions. Its size does not depend on
 * their number. Not thread-safe.
 */
public final class History {

  private static final int MOST_STEPS = 336;

  /** The log is read in parts of this length, so that no query sorts many rows. */
  private static final int PART_SECONDS = 7200;

  private static final int MOST_ROWS_OF_A_PART = 10_000;

  /** Nothing is known of a longer time between two decisions. */
  private static final int LONGEST_GAP_SECONDS = 900;

  /** A full log keeps one of the unchanged decisions of an hour. */
  private static final int THINNED_GAP_SECONDS = 3600 + LONGEST_GAP_SECONDS;

  private final TimeGrid grid;
  private final Means load;
  private final Means replicas;
  private final Means perReplica;
  private final Means failed;
  private final Periods periods = new Periods();
  private final Map<String, List<Mark>> marks = new HashMap<>();
  private List<String> open = List.of();
  private long previous;

  /**
   * A time in which something went on.
   *
   * @param kind see {@link Circumstances#marks}
   */
  public record Mark(String kind, long fromEpochSecond, long toEpochSecond) {}

  /** The weighted mean of each step; {@code NaN} where nothing was added. */
  private record Means(double[] sums, double[] weights) {

    Means(int steps) {
      this(new double[steps], new double[steps]);
    }

    void add(int step, double value, double weight) {
      if (Double.isFinite(value)) {
        sums[step] += value * weight;
        weights[step] += weight;
      }
    }

    double[] values() {
      return IntStream.range(0, sums.length).mapToDouble(i -> sums[i] / weights[i]).toArray();
    }
  }

  private History(long from, long to) {
    int step = 60 * (int) Math.max(1, Math.ceilDiv(to - from, 60L * MOST_STEPS));
    long start = Math.floorDiv(from, step) * step;
    grid = new TimeGrid(start, step, (int) Math.max(1, Math.ceilDiv(to - start, step)));
    load = new Means(grid.length());
    replicas = new Means(grid.length());
    perReplica = new Means(grid.length());
    failed = new Means(grid.length());
  }

  /**
   * Reads the decisions from one time to before a later one, and blocks meanwhile.
   *
   * @throws LogUnavailableException if the log cannot be read
   */
  public static History read(DecisionLog log, ScalingTarget target, Instant from, Instant to) {
    History history = new History(from.getEpochSecond(), to.getEpochSecond());
    for (Instant begin = from; begin.isBefore(to); begin = begin.plusSeconds(PART_SECONDS)) {
      Instant end = begin.plusSeconds(PART_SECONDS);
      DecisionQuery.Span part =
          new DecisionQuery.Span(Optional.of(begin), Optional.of(end.isBefore(to) ? end : to));
      log
          .find(
              new DecisionQuery(
                  Optional.of(target.group()),
                  Optional.of(target.app()),
                  part,
                  Optional.empty(),
                  Optional.empty(),
                  MOST_ROWS_OF_A_PART))
          .decisions()
          .reversed()
          .stream()
          // The log also finds its namesakes.
          .filter(decision -> decision.target().app().equals(target.app()))
          .forEach(history::add);
    }
    return history;
  }

  /** The figures of a decision tell of the time since the one before it. */
  private void add(DecisionSummary decision) {
    periods.add(decision);
    if (decision.answer().isEmpty() && decision.error().isEmpty()) {
      return;
    }
    long now = decision.stamp().now().getEpochSecond();
    long since = now - previous > LONGEST_GAP_SECONDS ? now : previous;
    Circumstances around =
        decision.answer().map(DecisionSummary.Answer::circumstances).orElse(Circumstances.UNKNOWN);
    double rate = decision.load().map(DecisionSummary.Load::observed).orElse(Double.NaN);
    double each =
        decision.load().map(DecisionSummary.Load::requestsPerSecondPerReplica).orElse(Double.NaN);
    for (int step = 0; step < grid.length(); step++) {
      long seconds =
          Math.min(now, grid.epochSecondAt(step + 1))
              - Math.max(Math.min(since, now - 1), grid.epochSecondAt(step));
      if (seconds > 0) {
        load.add(step, rate, (double) seconds);
        replicas.add(step, decision.counts().current(), (double) seconds);
        perReplica.add(step, each, (double) seconds);
        failed.add(step, around.failedShare(), seconds * (rate > 0 ? rate : 1));
      }
    }
    boolean thinned = now - previous <= THINNED_GAP_SECONDS;
    for (String kind : open) {
      boolean lasted = since == previous || (thinned && around.marks().contains(kind));
      mark(kind, previous, lasted ? now : previous);
    }
    open = around.marks();
    open.forEach(kind -> mark(kind, now, now));
    previous = now;
  }

  /** Marks that are less than a step apart become one. */
  private void mark(String kind, long from, long to) {
    List<Mark> known = marks.computeIfAbsent(kind, _ -> new ArrayList<>());
    boolean continues =
        !known.isEmpty() && from - known.getLast().toEpochSecond() < grid.stepSeconds();
    long begin = continues ? known.removeLast().fromEpochSecond() : from;
    known.add(new Mark(kind, begin, to));
  }

  /** Returns the beginning of each step. */
  public TimeGrid grid() {
    return grid;
  }

  public double[] load() {
    return load.values();
  }

  public double[] replicas() {
    return replicas.values();
  }

  /** Returns the capacity of a replica that the decisions of each step have planned with. */
  public double[] perReplica() {
    return perReplica.values();
  }

  /** Returns the share of each step's requests that have spent error budget. */
  public double[] failedShare() {
    return failed.values();
  }

  /** Returns them in the order of their beginnings. */
  public List<Mark> marks() {
    return marks.values().stream()
        .flatMap(List::stream)
        .sorted(Comparator.comparingLong(Mark::fromEpochSecond).thenComparing(Mark::kind))
        .toList();
  }

  public Periods periods() {
    return periods;
  }
}
