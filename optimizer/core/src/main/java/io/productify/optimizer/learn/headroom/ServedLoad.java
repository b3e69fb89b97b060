package io.productify.optimizer.learn.headroom;

import io.productify.optimizer.learn.Checkpoint;
import io.productify.optimizer.load.TimeGrid;

/**
 * Compares the load of each step with the capacity that ran, and books the result in the error
 * budget, unless outcomes are counted. Only requests tell the count, so the counts between two of
 * them are estimated. Not thread-safe.
 */
final class ServedLoad {

  /** An activator holds requests for this long after the startup delay, at most. */
  private static final int HELD_SECONDS = 300;

  /** In more steps than these, the count may have risen and fallen again. */
  private static final int LONG_PLAN_STEPS = 8;

  private final ErrorBudget budget;
  private long bookedEpochSecond;
  private long asleepEpochSecond;
  private int running;

  /** Counts that the last answer needed, from the step after the booked ones. */
  private int[] planned = {};

  ServedLoad(ErrorBudget budget) {
    this.budget = budget;
  }

  /**
   * Begins at the end of a task's window; the counts before it are not known. CPU goes on from a
   * saved state, with the count that the optimizer's absence has left.
   */
  void start(HeadroomTask task) {
    TimeGrid grid = task.window().grid();
    bookedEpochSecond =
        task.ofCpu() && bookedEpochSecond > 0
            ? Math.min(grid.endEpochSecond(), Math.max(bookedEpochSecond, grid.startEpochSecond()))
            : grid.endEpochSecond();
    running = task.ofCpu() ? task.running() : running;
  }

  void exchange(Checkpoint state) {
    bookedEpochSecond = state.whole("booked", bookedEpochSecond);
  }

  /** Remembers the counts of an answer. */
  void planned(int[] counts) {
    planned = counts;
  }

  /**
   * Books the steps since the last request, unless their outcomes are counted.
   *
   * @param peak highest load of the last two weeks, requests per second
   */
  void book(HeadroomTask task, double peak) {
    if (task.measured().isPresent()) {
      bookedEpochSecond = Math.max(bookedEpochSecond, task.window().grid().endEpochSecond());
      return;
    }
    TimeGrid grid = task.window().grid();
    long passed = (grid.endEpochSecond() - bookedEpochSecond) / grid.stepSeconds();
    for (int step = 0; step < passed && passed < grid.length(); step++) {
      double measured = task.window().requestsPerSecond()[grid.length() - (int) passed + step];
      double rate = Math.max(task.leastOffered(), measured);
      if (Double.isFinite(rate)) {
        double served =
            isStarting(task)
                ? rate
                : count(task, step, (int) passed) * task.perReplica() / task.usedShare();
        double missed = Math.max(0, rate - served);
        double atFault = Math.max(0, Math.min(measured, task.mostServed()) - served);
        int seconds = grid.stepSeconds();
        budget.add(bookedEpochSecond, rate * seconds, missed * seconds, atFault * seconds);
        if (missed > 0 && rate > peak) {
          budget.missedNewPeak();
        }
      }
    }
    bookedEpochSecond = Math.max(bookedEpochSecond, grid.endEpochSecond());
    running = task.running();
    if (running == 0 && task.window().latest() == 0) {
      asleepEpochSecond = bookedEpochSecond;
    }
  }

  /** Tells whether the first replica of an idle application starts, so that requests are held. */
  private boolean isStarting(HeadroomTask task) {
    long startup = (long) task.startupSteps() * task.window().grid().stepSeconds();
    return running == 0 && bookedEpochSecond - asleepEpochSecond <= startup + HELD_SECONDS;
  }

  /**
   * Estimates the count of a step. It lies between the counts of the two requests, and changed
   * evenly unless the plan needed more replicas earlier or for longer.
   */
  private double count(HeadroomTask task, int step, int passed) {
    double change = (double) (task.running() - running) / passed;
    double even = Math.floor(running + Math.min(change * step, change * (step + 1)));
    boolean byPlan = change > 0 ? step >= task.startupSteps() : step < passed - 1;
    int most = passed > LONG_PLAN_STEPS ? Integer.MAX_VALUE : Math.max(running, task.running());
    return byPlan && step < planned.length ? Math.max(even, Math.min(planned[step], most)) : even;
  }
}
