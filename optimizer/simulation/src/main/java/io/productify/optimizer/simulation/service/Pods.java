package io.productify.optimizer.simulation.service;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * The replicas that have series: also those that start, drain, were evicted, or run in another
 * cluster.
 */
public final class Pods {

  public static final String OWN_CLUSTER = "here";

  /** One run of the containers of a pod. */
  public record Run(String cluster, int pod, int number) {}

  /**
   * A run at one moment; {@code NaN} for what has no series.
   *
   * @param size as a multiple of the present one
   */
  public record Seen(Run run, CpuProfile.Use use, double ready, double size) {}

  private record Removed(Seen last, long epochSecond, boolean crashed) {}

  private final CpuProfile profile;
  private final int lingerSeconds;
  private final ArrayDeque<Run> starting = new ArrayDeque<>();
  private final List<Removed> removed = new ArrayList<>();
  private List<Seen> serving = List.of();
  private int runs;

  /**
   * @param lingerSeconds the time for which a rate outlasts its replica
   */
  public Pods(CpuProfile profile, int lingerSeconds) {
    this.profile = profile;
    this.lingerSeconds = lingerSeconds;
  }

  /**
   * Takes the use of a step that has ended.
   *
   * @param crashed whether the replicas that have gone in it were killed, and not removed
   */
  public void count(
      List<CpuProfile.Use> uses, int startingReplicas, boolean crashed, long epochSecond) {
    List<Seen> left = new ArrayList<>(serving);
    List<CpuProfile.Use> added = new ArrayList<>();
    serving = new ArrayList<>();
    for (CpuProfile.Use use : uses) {
      left.stream()
          .filter(old -> old.use.readyAt() == use.readyAt())
          .findFirst()
          .ifPresentOrElse(
              old -> {
                left.remove(old);
                serving.add(new Seen(old.run, use, 1, 1));
              },
              () -> added.add(use));
    }
    left.forEach(old -> removed.add(new Removed(old, epochSecond, crashed)));
    removed.removeIf(old -> epochSecond - old.epochSecond >= profile.drainSeconds + lingerSeconds);
    added.forEach(
        use -> serving.add(new Seen(starting.isEmpty() ? newRun() : starting.remove(), use, 1, 1)));
    while (starting.size() > startingReplicas) {
      starting.removeLast();
    }
    while (starting.size() < startingReplicas) {
      starting.add(newRun());
    }
  }

  private Run newRun() {
    runs++;
    return new Run(
        OWN_CLUSTER,
        profile.keepsNames && !removed.isEmpty() ? removed.removeLast().last.run.pod : runs,
        runs);
  }

  /**
   * Returns the pods as Prometheus sees them.
   *
   * @param measuredShare of the replicas whose node is scraped
   */
  public List<Seen> seen(long now, double measuredShare) {
    List<Seen> all = new ArrayList<>();
    for (Seen one : serving) {
      all.add(
          all.size() < (int) (measuredShare * serving.size())
              ? one
              : new Seen(one.run, using(Double.NaN, now), 1, 1));
    }
    starting.forEach(run -> all.add(new Seen(run, using(profile.burn, now), 0, 1)));
    for (Removed old : removed) {
      double there = now - old.epochSecond < profile.drainSeconds ? 1 : Double.NaN;
      all.add(
          new Seen(
              old.last.run,
              profile.drainSeconds > 0
                  ? new CpuProfile.Use(old.last.use.readyAt(), profile.idle, 0)
                  : old.last.use,
              old.crashed ? 0 : there,
              there));
    }
    for (int i = 1; i <= profile.namesakes; i++) {
      all.add(new Seen(new Run("there", -i, -i), using(profile.namesakeCores, 0), 1, 1));
    }
    if (profile.hasEvicted) {
      all.add(new Seen(new Run(OWN_CLUSTER, 0, 0), using(Double.NaN, 0), 0, 0.25));
    }
    return measuredShare > 0 ? all : List.of();
  }

  private static CpuProfile.Use using(double cores, long readyAt) {
    return new CpuProfile.Use((double) readyAt, cores, 0 * cores);
  }
}
