package io.productify.optimizer.simulation.service;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SplittableRandom;

/** Chooses the replica of a request: in turn, by the weights of the replicas, or by its session. */
final class Balancer {

  private static final int SESSIONS = 400;

  private final ServiceProfile profile;
  private final SplittableRandom random;
  private final Map<Integer, Replica> sessions = new HashMap<>();

  /** For each dead replica, until when the proxy still sends to it. */
  private final PriorityQueue<Double> dead = new PriorityQueue<>();

  private int turn;

  Balancer(ServiceProfile profile, SplittableRandom random) {
    this.profile = profile;
    this.random = random;
  }

  /** Ends the sessions of stopped replicas, and those whose time is over within some seconds. */
  void beginStep(List<Replica> serving, int seconds) {
    sessions
        .values()
        .removeIf(replica ->
            !serving.contains(replica) || random.nextDouble() * profile.sessionSeconds < seconds);
  }

  void sendsToADeadReplica(double until) {
    dead.add(until);
  }

  /** Returns the replica of the next request; empty if that is dead, or none serves. */
  Optional<Replica> choose(List<Replica> serving, double now) {
    while (!dead.isEmpty() && dead.element() <= now) {
      dead.remove();
    }
    if (profile.sessionSeconds == 0) {
      return next(serving);
    }
    int session = random.nextInt(SESSIONS);
    Optional<Replica> chosen = Optional.ofNullable(sessions.get(session)).or(() -> next(serving));
    chosen.ifPresent(replica -> sessions.put(session, replica));
    return chosen;
  }

  private Optional<Replica> next(List<Replica> serving) {
    do {
      turn = turn + 1 < serving.size() + dead.size() ? turn + 1 : 0;
    } while (turn < serving.size() && (isSkipped(serving.get(turn)) || isInAQuietZone()));
    return turn < serving.size() ? Optional.of(serving.get(turn)) : Optional.empty();
  }

  private boolean isInAQuietZone() {
    return profile.busyZone > 1 && turn % 3 != 0 && random.nextDouble() * profile.busyZone > 1;
  }

  private boolean isSkipped(Replica replica) {
    return profile.weightSpread > 0
        && random.nextDouble() * (1 + profile.weightSpread) > replica.start().weight();
  }
}
