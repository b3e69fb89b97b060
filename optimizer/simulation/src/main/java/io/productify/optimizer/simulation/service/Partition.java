package io.productify.optimizer.simulation.service;

import java.util.ArrayDeque;

/**
 * A line of items, first in and first out. Each item has a place: the number of those before it.
 */
final class Partition {

  private final int maxWaitSeconds;

  /** The places that had come by the end of each of the last seconds, as a ring. */
  private final double[] arrivedBy;

  private final ArrayDeque<Taken> inProgress = new ArrayDeque<>();
  private long seconds;
  private double arrived;
  private double taken;
  private double handedOut;
  private double settled;
  private double due;
  private double started;
  private double done;
  private double dropped;
  private double committed;

  /**
   * @param until the place up to which all items have left once these are done
   */
  private record Taken(double until, double items, long doneEpochSecond) {}

  /**
   * @param memorySeconds the greatest age by which items are dropped
   */
  Partition(int maxWaitSeconds, int memorySeconds) {
    this.maxWaitSeconds = maxWaitSeconds;
    this.arrivedBy = new double[Math.max(maxWaitSeconds, memorySeconds) + 1];
  }

  void put(double items) {
    arrived += items;
  }

  /** Returns the items that no worker has got. */
  double ready() {
    return arrived - handedOut;
  }

  /** Gives workers up to some items, and returns how many they got. */
  double take(double most, long doneEpochSecond) {
    double items = Math.min(arrived - taken, most);
    taken += items;
    double whole = Math.floor(taken) - handedOut;
    if (whole > 0) {
      handedOut += whole;
      started += whole;
      inProgress.add(new Taken(handedOut, whole, doneEpochSecond));
    }
    return items;
  }

  /** Removes the waiting items up to a place, and returns those that were not late yet. */
  double dropUntil(double place) {
    if (place <= handedOut) {
      return 0;
    }
    double lost = Math.max(0, place - Math.max(handedOut, due));
    dropped += place - handedOut;
    taken += place - handedOut;
    taken = Math.min(taken, arrived);
    handedOut = place;
    inProgress.add(new Taken(place, 0, 0));
    return lost;
  }

  /** Returns the places that had come some seconds ago. */
  double arrivedBefore(int age) {
    return age > seconds ? 0 : arrivedBy[(int) ((seconds - age) % arrivedBy.length)];
  }

  /** Ends a second, and returns the items whose time has run out in it. */
  double finish(long now) {
    while (!inProgress.isEmpty() && inProgress.element().doneEpochSecond() <= now) {
      Taken first = inProgress.remove();
      settled = first.until();
      done += first.items();
    }
    arrivedBy[(int) (++seconds % arrivedBy.length)] = arrived;
    double dueBefore = due;
    due = arrivedBefore(maxWaitSeconds);
    return Math.max(0, due - Math.max(dueBefore, settled));
  }

  void commit() {
    committed = settled;
  }

  double committed() {
    return committed;
  }

  double arrived() {
    return arrived;
  }

  double done() {
    return done;
  }

  double dropped() {
    return dropped;
  }

  double inProgress() {
    return started - done;
  }
}
