package io.productify.optimizer.load.replicas;

import io.productify.optimizer.load.TimeGrid;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;

/**
 * The series of one replica on a grid; {@code NaN} where they have no sample.
 *
 * @param labels those that it may share with other replicas, such as that of its cluster
 * @param ready 1 or 0
 * @param deleted positive while the orchestrator removes it
 * @param restarts by the container, positive shortly after a restart
 */
public record ReplicaSeries(
    String name,
    Map<String, String> labels,
    List<Run> runs,
    double[] ready,
    double[] deleted,
    Map<String, double[]> restarts,
    Map<String, Replica.Size> sizes) {

  /** A container is warm so long after its first rate. */
  public static final int WARM_SECONDS = 180;

  /** A start also lasts so long beyond the last sample that shows it unready, or restarted. */
  private static final int READY_SECONDS = 90;

  /** One run of a container. It has several of these if it is scraped twice. */
  public record Run(String container, String id, double[] cores) {
    int key() {
      return Objects.hash(container, id);
    }

    int firstPoint() {
      int point = 0;
      while (point < cores.length && Double.isNaN(cores[point])) {
        point++;
      }
      return point;
    }
  }

  /** The keys of the runs that were seen of a replica, and the end of its last start. */
  record Age(Set<Integer> runs, long warmEpochSecond) {
    static final Age UNKNOWN = new Age(Set.of(), Long.MIN_VALUE);
  }

  /** A replica at each point, and its age after the last. */
  record Life(ReplicaSeries series, List<Replica> points, Age age) {
    Replica newest() {
      return points.getLast();
    }

    /** Tells whether it fails its readiness probe at a point, or has just stopped in its place. */
    boolean isUnready(int point) {
      Replica now = points.get(point);
      boolean stopped = point > 0 && points.get(point - 1).serves() && !now.serves();
      return now.state() == Replica.State.UNREADY
          || (stopped && series.ready[point] >= 0 && !(series.deleted[point] > 0));
    }
  }

  /**
   * Follows it through a grid. Its age is that of the run of its busiest container.
   *
   * @param tellsReadiness whether any replica has a readiness at a point
   */
  Life life(TimeGrid grid, Age known, IntPredicate tellsReadiness) {
    String main =
        runs.stream()
            .max(
                Comparator.comparingDouble(
                    run -> Arrays.stream(run.cores).filter(Double::isFinite).sum()))
            .map(Run::container)
            .orElse("");
    Set<Integer> begins =
        runs.stream()
            .filter(run -> run.container.equals(main) && !known.runs.contains(run.key()))
            .collect(Collectors.toMap(Run::key, Run::firstPoint, Math::min))
            .values()
            .stream()
            .filter(point -> point > 0)
            .collect(Collectors.toSet());
    double[] restarted = restarts.getOrDefault(main, new double[grid.length()]);
    long warm = known.warmEpochSecond;
    List<Replica> points = new ArrayList<>();
    for (int i = 0; i < grid.length(); i++) {
      long now = grid.epochSecondAt(i);
      Map<String, Double> cores = coresAt(i);
      warm = begins.contains(i) ? Math.max(warm, now + WARM_SECONDS) : warm;
      boolean starts = now <= warm || cores.isEmpty() || (i == 0 && known.runs.isEmpty());
      if (restarted[i] > 0 || (ready[i] == 0 && starts)) {
        warm = Math.max(warm, now + READY_SECONDS);
      }
      points.add(
          new Replica(
              cores.isEmpty() && ready[i] != 1
                  ? Replica.State.GONE
                  : state(i, now < warm, tellsReadiness.test(i)),
              ready[i] == 1,
              cores,
              sizes));
    }
    return new Life(
        this,
        points,
        new Age(runs.stream().map(Run::key).collect(Collectors.toUnmodifiableSet()), warm));
  }

  private Replica.State state(int point, boolean young, boolean tellsReadiness) {
    if (deleted[point] > 0) {
      return Replica.State.DRAINING;
    }
    if (ready[point] == 0 && !young) {
      return Replica.State.UNREADY;
    }
    if (young) {
      return Replica.State.STARTING;
    }
    return tellsReadiness && Double.isNaN(ready[point])
        ? Replica.State.GONE
        : Replica.State.SERVING;
  }

  private Map<String, Double> coresAt(int point) {
    Map<String, Double> cores = new HashMap<>();
    for (Run run : runs) {
      if (run.cores[point] >= 0) {
        cores.merge(run.container, run.cores[point], Math::max);
      }
    }
    return cores;
  }
}
