package io.productify.optimizer.simulation.service;

import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.load.UsageHistory;
import io.productify.optimizer.load.UsageHistory.Usage;
import io.productify.optimizer.view.baseline.Autoscaler;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * A recorded load, of which the last part is played step by step and the rest is known history.
 * Steps are numbered from the beginning of the recording.
 *
 * <p>Demand is in replicas: 1 is the load that one replica serves. The load of a step is measured
 * at its end, so a decision at the beginning of a step uses only earlier steps.
 */
public final class PlayedTrace {

  private final String name;
  private final TimeGrid grid;
  private final double[] requestsPerSecond;
  private final double perReplica;
  private final int first;
  private Optional<UsageHistory> recorded = Optional.empty();

  /**
   * @param name its name in reports
   * @param trace the recording; it is played to its end
   * @param first the first step that is played, at least 1
   * @param requestsPerSecondPerReplica capacity of one replica, above 0
   */
  public PlayedTrace(String name, Trace trace, int first, double requestsPerSecondPerReplica) {
    if (first < 1 || first >= trace.grid().length()) {
      throw new IllegalArgumentException(
          "a replay must begin at step 1 at least and have a step, was %d to %d"
              .formatted(first, trace.grid().length()));
    }
    this.name = name;
    this.grid = trace.grid();
    this.requestsPerSecond = trace.requestsPerSecond();
    this.perReplica = requestsPerSecondPerReplica;
    this.first = first;
    if (newestKnown(first - 1).isEmpty()) {
      throw new IllegalArgumentException(
          "no load was recorded before the first step that is played");
    }
    if (!(perReplica > 0) || Double.isInfinite(perReplica)) {
      throw new IllegalArgumentException(
          "capacity must be above 0 requests/s and finite, was " + perReplica);
    }
  }

  /**
   * Returns this trace with the response times, errors and replicas that a real service had in its
   * steps.
   */
  public PlayedTrace with(UsageHistory service) {
    PlayedTrace noisy =
        new PlayedTrace(name, new Trace(grid, requestsPerSecond), first, perReplica);
    noisy.recorded = Optional.of(service);
    return noisy;
  }

  public boolean hasRecordedNoise() {
    return recorded.isPresent();
  }

  /** Returns a value of that service; {@code NaN} if it is not known. */
  public double recorded(Usage usage, int step) {
    return recorded.map(service -> service.at(usage, step)).orElse(Double.NaN);
  }

  public String name() {
    return name;
  }

  /** Returns the beginnings of all steps, from the first recorded to the last played. */
  public TimeGrid grid() {
    return grid;
  }

  public int stepSeconds() {
    return grid.stepSeconds();
  }

  /** Returns the first step that is played. */
  public int first() {
    return first;
  }

  /** Returns the step after the last one that is played. */
  public int end() {
    return grid.length();
  }

  /** Returns the number of steps that are played. */
  public int steps() {
    return end() - first;
  }

  public double requestsPerSecondPerReplica() {
    return perReplica;
  }

  /** Returns the load of a step, requests per second; {@code NaN} where it was not recorded. */
  public double rate(int step) {
    return requestsPerSecond[step];
  }

  /** Returns the load of a step in replicas; {@code NaN} where it was not recorded. */
  public double demand(int step) {
    return requestsPerSecond[step] / perReplica;
  }

  /**
   * Returns the fewest replicas that serve the load of a step; 0 without load, and where it was not
   * recorded.
   */
  public int needed(int step) {
    double demand = demand(step);
    return Double.isNaN(demand) ? 0 : Autoscaler.wholeReplicas(demand);
  }

  /**
   * Returns the fewest replica-hours that serve the whole load, with at least one replica in each
   * step.
   */
  public double fewestReplicaHours() {
    double replicaSteps =
        IntStream.range(first, end()).mapToDouble(step -> Math.max(1, needed(step))).sum();
    return replicaSteps * stepSeconds() / 3600;
  }

  /** Returns the newest step up to this one whose load was recorded. */
  public OptionalInt newestKnown(int step) {
    int known = step;
    while (known >= 0 && Double.isNaN(requestsPerSecond[known])) {
      known--;
    }
    return known < 0 ? OptionalInt.empty() : OptionalInt.of(known);
  }

  /** Returns the highest load of some steps in replicas; {@code NaN} if none was recorded. */
  public double highestDemand(int from, int end) {
    double highest = Double.NaN;
    for (int step = Math.max(0, from); step < Math.min(end, end()); step++) {
      double demand = demand(step);
      highest = highest >= demand || Double.isNaN(demand) ? highest : demand;
    }
    return highest;
  }

  /**
   * Returns the mean absolute change from step to step before the replay, requests per second. It
   * is the error of a forecast that repeats the last value.
   */
  public double persistenceError() {
    double sum = 0;
    int count = 0;
    for (int step = 1; step < first; step++) {
      double change = Math.abs(requestsPerSecond[step] - requestsPerSecond[step - 1]);
      if (!Double.isNaN(change)) {
        sum += change;
        count++;
      }
    }
    return count == 0 ? Double.NaN : sum / count;
  }
}
