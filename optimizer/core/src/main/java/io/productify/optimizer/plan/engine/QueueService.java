package io.productify.optimizer.plan.engine;

import io.productify.optimizer.plan.demand.DemandModel.Demand.DeferrableStream;
import java.util.Comparator;
import java.util.Optional;
import java.util.PriorityQueue;

/**
 * The cheapest way to serve the queue with given counts.
 *
 * <p>A demand unit of queue work that arrives in step s and is served in step t costs {@code carry
 * * (t - s)}, plus the shortfall that it causes for interactive work in t. If it is never served,
 * it costs {@code carry * (T - s)}.
 *
 * <p>The cost of a place in step t does not depend on the work that takes it, and later work has
 * fewer places to choose from. So a greedy search is optimal: from the last step back to the first,
 * the work of each step takes the cheapest free places at or after it.
 *
 * <p>Of places with the same cost the earliest is taken. Work is served if that costs no more than
 * leaving it.
 */
public final class QueueService {

  private static final Comparator<Place> CHEAPEST_THEN_EARLIEST =
      Comparator.comparingDouble(Place::cost).thenComparingInt(Place::step);

  private final PlanProblem problem;
  private final ShortfallCurve[] curves;

  /**
   * Free capacity for queue work in a step, all at the same cost.
   *
   * @param step step in which the work is served
   * @param piece piece of the step's shortfall curve that the work uses
   * @param cost cost units for each demand unit, counted from step 0
   */
  private record Place(int step, int piece, double cost) {}

  /** Prepares a problem, for any number of plans. */
  public QueueService(PlanProblem problem) {
    this.problem = problem;
    this.curves = new ShortfallCurve[problem.steps()];
    for (int t = 0; t < curves.length; t++) {
      curves[t] = ShortfallCurve.of(problem, t);
    }
  }

  /** Returns {@link #cheapest(int[])} for a single plan. */
  public static double[] cheapest(PlanProblem problem, int[] counts) {
    return problem.workload().deferrable().isPresent()
        ? new QueueService(problem).cheapest(counts)
        : new double[counts.length];
  }

  /**
   * Returns the queue work served in each step, demand units; all zero without a separate queue.
   *
   * @param counts replicas for each step of the problem
   */
  public double[] cheapest(int[] counts) {
    Optional<DeferrableStream> stream = problem.workload().deferrable();
    return stream.isPresent() ? served(stream.get(), counts) : new double[counts.length];
  }

  private double[] served(DeferrableStream stream, int[] counts) {
    PriorityQueue<Place> places = new PriorityQueue<>(CHEAPEST_THEN_EARLIEST);
    double[] interactive = new double[counts.length];
    for (int t = counts.length - 1; t >= 0; t--) {
      interactive[t] = problem.replica().capacity() * counts[t];
      offer(places, t, curves[t].pieceOf(interactive[t]));
      double work = stream.arrivals()[t] + (t == 0 ? stream.initialBacklog() : 0);
      place(work, places, interactive);
    }
    double[] queueServed = new double[counts.length];
    for (int t = 0; t < counts.length; t++) {
      queueServed[t] = problem.replica().capacity() * counts[t] - interactive[t];
    }
    return queueServed;
  }

  /** Puts work into the cheapest places that cost no more than never serving it. */
  private void place(double work, PriorityQueue<Place> places, double[] interactive) {
    double never = problem.prices().carry() * interactive.length;
    double left = work;
    while (left > 0 && !places.isEmpty() && places.peek().cost() <= never) {
      Place place = places.peek();
      double end = curves[place.step()].served()[place.piece()];
      double room = interactive[place.step()] - end;
      if (left < room) {
        interactive[place.step()] -= left;
        return;
      }
      left -= room;
      interactive[place.step()] = end;
      places.remove();
      offer(places, place.step(), place.piece() - 1);
    }
  }

  private void offer(PriorityQueue<Place> places, int step, int piece) {
    if (piece >= 0) {
      double carried = problem.prices().carry() * step;
      places.add(new Place(step, piece, carried + curves[step].saving()[piece]));
    }
  }
}
