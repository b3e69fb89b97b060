package io.productify.optimizer.view.baseline;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * The simulated replicas of one autoscaler. Started replicas serve after the startup delay; removed
 * replicas stop immediately.
 */
public final class SimulatedReplicas {

  private final int startupSeconds;
  private final List<Order> orders = new ArrayList<>();
  private int ready;

  /** Replicas that are starting. */
  private record Order(long readyEpochSecond, int replicas) {}

  /**
   * @param ready replicas that serve from the beginning
   * @param startupSeconds delay from starting a replica until it serves
   */
  public SimulatedReplicas(int ready, int startupSeconds) {
    this.ready = ready;
    this.startupSeconds = startupSeconds;
  }

  /** Returns the replicas that serve. */
  public int ready() {
    return ready;
  }

  /** Returns the replicas that serve or are starting. */
  public int asked() {
    return ready + orders.stream().mapToInt(Order::replicas).sum();
  }

  /** Lets the replicas serve whose startup delay is over. */
  public void arrive(long now) {
    while (!orders.isEmpty() && orders.get(0).readyEpochSecond() <= now) {
      ready += orders.remove(0).replicas();
    }
  }

  /**
   * Sets the desired count. A lower count cancels starting replicas first, the newest before
   * others.
   *
   * @return change of the desired count: replicas started, or below 0 stopped
   */
  public int ask(int count, long now) {
    return ask(count, now, 0);
  }

  /** Does the same with new replicas that wait before they start. */
  public int ask(int count, long now, long waitSeconds) {
    int change = count - asked();
    if (change > 0) {
      orders.add(new Order(now + startupSeconds + waitSeconds, change));
      orders.sort(Comparator.comparingLong(Order::readyEpochSecond));
      arrive(now);
    } else if (change < 0) {
      stop(-change);
    }
    return change;
  }

  private void stop(int replicas) {
    int left = replicas;
    while (left > 0 && !orders.isEmpty()) {
      Order newest = orders.removeLast();
      int cancelled = Math.min(left, newest.replicas());
      left -= cancelled;
      if (cancelled < newest.replicas()) {
        orders.add(new Order(newest.readyEpochSecond(), newest.replicas() - cancelled));
      }
    }
    ready -= left;
  }

  /** Removes replicas that serve. */
  public void crash(int replicas) {
    ready = Math.max(0, ready - replicas);
  }
}
