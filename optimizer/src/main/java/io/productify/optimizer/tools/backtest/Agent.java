package io.productify.optimizer.tools.backtest;

import io.productify.optimizer.baseline.Autoscaler;
import io.productify.optimizer.baseline.SimulatedReplicas;
import io.productify.optimizer.baseline.Snapshot;
import io.productify.optimizer.engine.policy.Limits;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * The agent that runs one autoscaler in a replay: evaluates it regularly, applies its counts to
 * simulated replicas, and keeps their ledger.
 */
final class Agent {

  private final Contender contender;
  private final Autoscaler autoscaler;
  private final PlayedTrace played;
  private final PlayedService service;
  private final Limits limits;
  private final SimulatedReplicas replicas;
  private final Ledger ledger;
  private long cooldownEnds = Long.MIN_VALUE;

  Agent(Contender contender, Replay replay) {
    Replay.Setup setup = replay.setup();
    this.contender = contender;
    this.autoscaler = contender.autoscaler().apply(replay);
    this.played = replay.played();
    this.service = replay.service();
    this.limits = setup.limits();
    this.replicas = new SimulatedReplicas(setup.replicasAtStart(played), setup.startupSeconds());
    this.ledger = new Ledger(played, setup, service);
  }

  /** Plays a part of a step. At its beginning the autoscaler is evaluated if that is due. */
  void play(int step, long now, boolean due, double share) {
    replicas.arrive(now);
    if (due) {
      evaluate(step, now);
    }
    ledger.served(step, replicas.ready(), share);
    if (autoscaler instanceof SimulatedPlugin plugin) {
      plugin.served(step, replicas.ready());
    }
  }

  /** Asks the autoscaler for a count and applies it, unless a cooldown is running. */
  private void evaluate(int step, long now) {
    Snapshot snapshot =
        new Snapshot(
            now,
            replicas.ready(),
            played.demand(step - 1) / service.speed(step - 1),
            replicas.asked(),
            ledger.waiting(),
            step - 1);
    OptionalInt wanted = autoscaler.decide(snapshot);
    if (wanted.isEmpty() || now < cooldownEnds) {
      return;
    }
    int count = limits.clamp(wanted.getAsInt());
    if (count != (contender.countsStarting() ? snapshot.asked() : snapshot.running())) {
      int change = replicas.ask(count, now);
      ledger.changed(change, now);
      if (change > 0) {
        cooldownEnds = now + contender.cooldownOnScaleUpSeconds();
      } else if (change < 0) {
        cooldownEnds = now + contender.cooldownSeconds();
      }
    }
  }

  /** Returns the result so far. */
  ReplayReport.Row row() {
    return new ReplayReport.Row(
        contender.name(),
        ledger,
        autoscaler instanceof SimulatedPlugin planned
            ? Optional.of(planned.planning())
            : Optional.empty());
  }
}
