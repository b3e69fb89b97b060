package io.productify.optimizer.learn.queue;

import io.productify.optimizer.learn.trial.Trial;

/**
 * The fewest workers by the backlog alone, whatever the forecast says. While items wait, no worker
 * goes and no order is cancelled. A backlog may grow within the promise, and a short one may rest
 * if its broker drops nothing. Where the broker may drop its items it may not grow either, because
 * it would then hide the arrivals.
 *
 * @param ordered the workers that run or start
 * @param settled those of them that have served for long enough to show in the backlog
 */
public record BacklogFloor(QueueState queue, int ordered, int settled, Drops drops) {

  /** The items that the broker drops from a backlog. */
  public enum Drops {
    NONE,
    /** It has lately dropped some. */
    SEEN,
    /** It might, and no series would show them. */
    UNSEEN
  }

  /** A backlog that has rested for this time may be at a limit. */
  private static final int AT_A_LIMIT_SECONDS = 2 * Trial.SETTLING_SECONDS;

  private static final double UTILIZATION = 0.85;

  /**
   * Returns the count while the workers keep up. It leaves room for slower items, if a backlog may
   * be dropped.
   */
  public int withRoom(int running) {
    Backlog line = queue.partitions().withoutHeld();
    boolean waits = Math.min(line.readyAt(0), line.readyAt(-line.stepSeconds())) > running;
    int most = Math.min(queue.maxWorkers(), waits ? Math.max(ordered, settled + 1) : running);
    return drops != Drops.NONE && arrivals() > 0
        ? Math.min(most, queue.covering(arrivals() / UTILIZATION, most))
        : 0;
  }

  /**
   * Returns the count while the workers are full.
   *
   * @param nearlyLate whether an item has used most of the promise
   */
  public int whileFull(int running, int reactionSeconds, boolean nearlyLate) {
    Backlog backlog = queue.backlog();
    boolean mayDrop = drops != Drops.NONE;
    int patience = mayDrop ? Trial.SETTLING_SECONDS : AT_A_LIMIT_SECONDS;
    boolean harmless =
        !queue.partitions().broker().drops()
            && queue.partitions().waitSeconds() < queue.plannedSeconds() / 2;
    boolean rests = !harmless && backlog.rests(Math.max(patience, 2 * backlog.stepSeconds()));
    // A backlog that moves is at no limit.
    boolean moves = drops == Drops.UNSEEN && !backlog.rests(backlog.stepSeconds());

    int wanted;
    if (rests && drops == Drops.UNSEEN && backlog.rests(reactionSeconds + patience)) {
      wanted = 2 * settled;
    } else if (moves && !rests && !nearlyLate) {
      wanted = queue.covering(arrivals() / UTILIZATION, 2 * Math.max(1, running));
    } else if (rests || mayDrop || nearlyLate) {
      // A backlog that is to go sooner than its workers come would get far too many.
      double seconds = Math.max(queue.maxWaitSeconds(), 2 * reactionSeconds) / (mayDrop ? 2.0 : 1);
      double rate = arrivals() + backlog.items() / seconds;
      wanted =
          Math.max(
              rests || nearlyLate ? settled + 1 : 0,
              queue.covering(rate, 2 * Math.max(1, running)));
    } else {
      wanted = 0;
    }
    int useful = Math.min(queue.maxWorkers(), queue.partitions().assignment().maxWorkers());
    return Math.max(ordered, Math.min(useful, wanted));
  }

  /** Delayed items come a second time when they are due, and may be dropped then. */
  private double arrivals() {
    int seconds = 2 * queue.backlog().stepSeconds();
    return Math.max(
            queue.backlog().arrived(-seconds, 0),
            queue.partitions().withoutHeld().arrived(-seconds, 0))
        / seconds;
  }

  /** Tells whether a backlog of full workers looks like one whose drops nobody counts. */
  public boolean mayBeAtALimit() {
    return drops == Drops.UNSEEN && queue.backlog().rests(AT_A_LIMIT_SECONDS);
  }
}
