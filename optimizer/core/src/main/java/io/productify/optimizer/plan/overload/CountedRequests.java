package io.productify.optimizer.plan.overload;

import io.productify.optimizer.learn.capacity.Conditions;
import io.productify.optimizer.learn.capacity.ReplicaKnowledge;
import io.productify.optimizer.learn.capacity.StartupTime;
import io.productify.optimizer.learn.objectives.LatencyCapacity;
import io.productify.optimizer.load.DataQuality;
import io.productify.optimizer.load.LatencyObjective;
import io.productify.optimizer.load.MetricsWindow;
import io.productify.optimizer.load.Outcomes;
import io.productify.optimizer.load.Series;
import io.productify.optimizer.load.TimeGrid;
import io.productify.optimizer.plan.request.PlanningContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.commons.math3.stat.StatUtils;

/**
 * The input for an application whose requests are counted with their errors.
 *
 * @param outcomes empty if they could not be read
 * @param window the load without the refused requests
 * @param earlier the capacity by the history, if it was asked for and has come
 * @param budgetLeft whether the lack of replicas has left some of the error budget
 * @param blindSpots which requests the source counts otherwise than their clients saw them
 */
public record CountedRequests(
    CountedState state,
    Optional<Outcomes> outcomes,
    MetricsWindow window,
    Optional<LatencyCapacity> earlier,
    boolean budgetLeft,
    List<String> blindSpots) {

  /**
   * Older orders are not asked for, and outcomes so far in the future are those of another clock.
   */
  private static final int LONGEST_SECONDS = 3600;

  /** A release is the cause of a harm that begins within this time. */
  private static final int RELEASE_SECONDS = 900;

  /** The history is asked for until the application is so old. */
  public static final int RECALL_SECONDS = 900;

  /** Tells whether the history is still to be asked for a capacity. */
  public static boolean recalls(PlanningContext context, ReplicaKnowledge known) {
    boolean young =
        known.firstEpochSecond() == 0
            || context.now().getEpochSecond() - known.firstEpochSecond() < RECALL_SECONDS;
    return young && !known.recalled() && context.parameters().learnsCapacity();
  }

  /** Returns the question for the outcomes since those that are known. */
  public static Outcomes.Query query(PlanningContext context, CountedState state) {
    ReplicaKnowledge known = state.replicas();
    long now = context.now().getEpochSecond();
    int step = context.horizon().stepSeconds();
    long since =
        state.gaps().continues(context) ? (now - known.untilEpochSecond()) / step * step : step;
    Optional<StartupTime.Order> order =
        known.startup().order().filter(open -> open.epochSecond() < now);
    return new Outcomes.Query(
        (int) Math.max(step, since),
        context.parameters().latency().stream().mapToDouble(LatencyObjective::seconds).findAny(),
        order.map(StartupTime.Order::to).orElse(0),
        order.map(open -> (int) Math.min(LONGEST_SECONDS, now - open.epochSecond())).orElse(0),
        known.capacity().trialReplicas(0) == 0
            ? 0
            : (int) Math.max(1, Math.min(RELEASE_SECONDS, now - known.firstEpochSecond())),
        state.gaps().piece(context));
  }

  /** Returns the highest load of two minutes in the last half hour; 0 if none is known. */
  public double peak() {
    double[] rates = MetricsWindow.filled(window.column(Series.REQUEST_RATE).orElseThrow());
    int points = Math.max(1, 2 * Conditions.SETTLING_SECONDS / grid().stepSeconds());
    return IntStream.rangeClosed(
            Math.max(points, rates.length - LONGEST_SECONDS / 2 / grid().stepSeconds()),
            rates.length)
        .mapToDouble(end -> StatUtils.mean(rates, end - points, points))
        .max()
        .orElse(0);
  }

  double newestLoad() {
    return window.median(Series.REQUEST_RATE, 1).orElse(0.0);
  }

  TimeGrid grid() {
    return window.grid();
  }

  DataQuality quality() {
    return window.quality();
  }

  ReplicaKnowledge known() {
    return state.replicas();
  }

  /**
   * Returns the time that the outcomes add to the known ones: at first and after a gap, at most one
   * step.
   */
  int newSeconds(PlanningContext context) {
    long since = grid().endEpochSecond() - known().untilEpochSecond();
    if (known().untilEpochSecond() == 0 || since <= -LONGEST_SECONDS) {
      return grid().stepSeconds();
    }
    return (int)
        Math.max(
            0, state.gaps().continues(context) ? since : Math.min(since, grid().stepSeconds()));
  }
}
