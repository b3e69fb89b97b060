package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The model servers in one replica of the caller: ranks with ports of their own, or the pods of a
 * group. Too many ranks would cause an overload, so they rise only while no other server can
 * report. Immutable.
 *
 * @param replicas the ready ones of the caller; below 0 before the first plan
 * @param steadyEpochSecond from when the servers are those of these replicas
 * @param uneven the steady number of servers if the replicas cannot share it evenly; else 0
 */
public record Ranks(long count, long replicas, long steadyEpochSecond, long uneven) {

  static final Ranks UNKNOWN = new Ranks(1, -1, 0, 0);

  /** No capacity is measured sooner, so no plan takes a rank for a replica. */
  private static final int STEADY_SECONDS = TokenTimes.PAIR_SECONDS;

  /** A server that was removed may finish its streams for so long. */
  private static final int DRAINING_SECONDS = 3600;

  /** Replicas that are not ready may report already, and so may the old ones of a rollout. */
  public Ranks after(ModelWindow window, int ready, int pending, boolean rollingOut) {
    long now = window.grid().endEpochSecond();
    int wait = rollingOut || ready < replicas ? DRAINING_SECONDS : STEADY_SECONDS;
    boolean changed = rollingOut || (replicas >= 0 && ready != replicas);
    long from = changed ? Math.max(steadyEpochSecond, now + wait) : steadyEpochSecond;
    long servers = now >= from && ready > 0 ? (long) window.steadyReplicas(STEADY_SECONDS) : 0;
    long present = (long) window.steadyReplicas(1);
    long least = Math.max(count, servers / Math.max(1, ready + pending));
    return new Ranks(
        ready > 0 && present > 0 ? Math.clamp(present / ready, 1, least) : least,
        ready,
        from,
        pending == 0 && servers > ready && servers % ready != 0 ? servers : 0);
  }

  Ranks exchange(Checkpoint state) {
    return new Ranks(
        state.whole("ranks", count),
        state.whole("replicas", replicas),
        state.whole("steady_from", steadyEpochSecond),
        0);
  }
}
