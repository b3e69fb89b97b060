package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The model servers in one replica of the caller: ranks with ports of their own, or the pods of a
 * group. Servers report before a replica is ready and after it is removed, so only steady numbers
 * are compared. Immutable.
 *
 * @param replicas those of the caller; 0 while some start, and below 0 before the first plan
 * @param sinceEpochSecond when that number last changed
 * @param uneven the steady number of servers if the replicas cannot share it evenly; else 0
 */
public record Ranks(long count, long replicas, long sinceEpochSecond, long uneven) {

  static final Ranks UNKNOWN = new Ranks(1, -1, 0, 0);

  private static final int STEADY_SECONDS = 300;

  Ranks after(ModelWindow window, int running) {
    long now = window.grid().endEpochSecond();
    long since = running == replicas || replicas < 0 ? sinceEpochSecond : now;
    double servers = window.steadyReplicas(STEADY_SECONDS);
    boolean steady = running > 0 && now - since >= STEADY_SECONDS && servers >= running;
    if (steady && servers % running == 0) {
      return new Ranks(Math.round(servers / running), running, since, 0);
    }
    // Too few ranks only cost replicas, and too many cause an overload, so they fall at once.
    double most =
        running > 0 ? Math.max(1, Math.floor(window.steadyReplicas(1) / running)) : Double.NaN;
    return new Ranks(
        most < count ? Math.round(most) : count, running, since, steady ? Math.round(servers) : 0);
  }

  Ranks exchange(Checkpoint state) {
    return new Ranks(
        state.whole("ranks", count),
        state.whole("replicas", replicas),
        state.whole("replicas_since", sinceEpochSecond),
        0);
  }
}
