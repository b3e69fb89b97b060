package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.resource.Resource;
import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Cause;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafetyState;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;

/** The rules that the scale-up tests of every kind of load follow in one plan. */
record ScaleUps(PlanningContext context, Fleet fleet, SafetyState known) {

  /**
   * Nobody would start the replicas of a test in observe mode. Beside an HPA they are left to it,
   * because they may add to the trouble of a dependency at its limit.
   */
  Allowance allowance() {
    int most = addsReplicas() ? fleet.limits().ceiling() : fleet.withPending();
    return new Allowance(
        fleet.running(), established() - fleet.running(), Math.min(most, belowContention()));
  }

  private boolean addsReplicas() {
    return !assists() && !context.request().reported().observed();
  }

  private boolean assists() {
    return context.request().reported().assist().isPresent();
  }

  private int belowContention() {
    return known.contention().most(context.now().getEpochSecond());
  }

  /** Returns the replicas that have run, and are still ordered. */
  private int established() {
    return Math.min(fleet.withPending(), Math.max(known.established(), fleet.running()));
  }

  /** Returns the floor for a count that is being tested. */
  int floor(int tested) {
    return assists()
        ? Math.min(tested, context.standing(fleet))
        : context.inOneOrder(tested, fleet);
  }

  /** Says why no replica may be added. */
  String obstacle() {
    if (!addsReplicas()) {
      return "more replicas are left to the " + (assists() ? "HPA" : "present autoscaler");
    }
    return belowContention() < fleet.limits().ceiling()
        ? "more replicas have made it worse"
        : "the limits leave no room to try more replicas";
  }

  /**
   * Returns the newest use of CPU, of which replicas count that have long run and report nothing.
   */
  UtilizationGuard.Use use(CpuWindow cpu, double ceiling, double limit) {
    int settled =
        known.utilization().settledReplicas(fleet.running(), context.now().getEpochSecond());
    return new UtilizationGuard.Use(
        Resource.CPU,
        cpu.warmCores().isEmpty() || cpu.serving() == 0 ? 0 : Math.max(cpu.serving(), settled),
        cpu.warmCores().orElse(0),
        cpu.lastingCores(),
        ceiling,
        limit,
        cpu.limitShare());
  }

  /** Returns a guard after the newest measurements. */
  UtilizationGuard tested(UtilizationGuard guard, UtilizationGuard.Reading reading) {
    return guard.after(reading, allowance(), Trial.SETTLING_SECONDS + context.startupSeconds());
  }

  /** Adds a guard and its floors to a lesson. Its first rule does not hold for a priced plan. */
  Lesson checked(
      Lesson lesson,
      UtilizationGuard guard,
      UtilizationGuard.Reading reading,
      UtilizationGuard.Allowed allowed) {
    int standing = context.standing(fleet);
    Floor added = guard.aboveTheCeiling(reading, standing);
    return lesson.withLast(
        lesson.next().safety().with(guard),
        List.of(
            added.at(floor(added.replicas())),
            guard.againstRemovals(
                reading, allowed, context.parameters().serviceLevel() > 0 ? standing : 0)));
  }

  /**
   * Adds the result of a test to a lesson.
   *
   * @param newest the last round of the test
   * @param now the newest reading; without replicas if there is none
   * @param collapsed whether most requests fail at saturated replicas. These then stay whatever the
   *     result is, because they are all that serves the rest
   */
  Lesson addedTo(Lesson lesson, Trial newest, Trial.Reading now, boolean collapsed) {
    int kept = collapsed ? Math.min(fleet.running(), context.standing(fleet)) : 0;
    return lesson.with(
        lesson.next().safety().with(known.contention().after(newest, now), established()),
        List.of(new Floor(kept, Cause.OUTAGE)));
  }
}
