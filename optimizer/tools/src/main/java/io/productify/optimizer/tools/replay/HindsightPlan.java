package io.productify.optimizer.tools.replay;

import io.productify.optimizer.plan.demand.ReplicaProfile;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.engine.NoPlanException;
import io.productify.optimizer.plan.engine.PlanProblem;
import io.productify.optimizer.plan.engine.PlanProblem.PlanTerms;
import io.productify.optimizer.plan.engine.PlanProblem.Workload;
import io.productify.optimizer.plan.engine.Prices;
import io.productify.optimizer.plan.engine.Ramp;
import io.productify.optimizer.plan.engine.exact.ExactEngine;
import io.productify.optimizer.simulation.service.PlayedTrace;
import io.productify.optimizer.simulation.service.RateService;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.DoubleStream;

/**
 * Finds the cheapest counts for the whole replay in hindsight. No autoscaler can cost less, because
 * this plan knows the whole load, has no startup delay and may change by any number of replicas.
 */
final class HindsightPlan {

  /** Tiny demand: it makes an outage cost something but needs no replica. */
  private static final double SOMETHING = 1e-300;

  private static final int FREE = 1_000_000;

  private final PlayedTrace played;
  private final Replay.Setup setup;

  HindsightPlan(PlayedTrace played, Replay.Setup setup) {
    this.played = played;
    this.setup = setup;
  }

  /**
   * Returns the result of the cheapest counts; empty if there are too many plans to search, or if
   * unserved load waits.
   */
  Optional<ReplayReport.Row> row() {
    if (setup.carried()) {
      return Optional.empty();
    }
    try {
      // A plan must cover the expected demand of its last step, but an autoscaler may not.
      return DoubleStream.of(0, SOMETHING)
          .mapToObj(last -> booked(ExactEngine.offline().plan(problem(last)).counts()))
          .min(Comparator.comparingDouble(Ledger::cost))
          .map(ledger -> new ReplayReport.Row("in hindsight", ledger, Optional.empty()));
    } catch (NoPlanException e) {
      return Optional.empty();
    }
  }

  private Ledger booked(int[] counts) {
    Ledger ledger = new Ledger(played, setup);
    RateService service = setup.service().playing(played, false);
    for (int i = 1; i < counts.length; i++) {
      int step = played.first() + i - 1;
      ledger.changed(counts[i] - counts[i - 1], played.grid().epochSecondAt(step));
      ledger.served(step, counts[i], 1);
      ledger.lost(
          service.play(played.grid().epochSecondAt(step), played.stepSeconds(), counts[i]), 1);
    }
    return ledger;
  }

  /** Step 0 of the problem is the step before the replay; it has no load. */
  private PlanProblem problem(double last) {
    double[] known = new double[played.steps() + 1];
    for (int i = 1; i < known.length; i++) {
      double demand = played.demand(played.first() + i - 1);
      known[i] = Double.isNaN(demand) ? 0 : demand;
    }
    double[] expected = known.clone();
    expected[known.length - 1] = Math.min(last, known[known.length - 1]);
    Prices prices = setup.prices();
    return new PlanProblem(
        new Fleet(setup.replicasAtStart(played), 0, setup.limits(), new Ramp(FREE, FREE)),
        Workload.of(expected, known),
        new ReplicaProfile(1, setup.model().replicaCost()),
        new PlanTerms(
            new Prices(prices.shortfall(), prices.changes(), prices.carry(), 1),
            0,
            OptionalLong.empty(),
            Duration.ofHours(1)));
  }
}
