package io.productify.optimizer.plan.learning;

import io.productify.optimizer.learn.cpu.CpuWindow;
import io.productify.optimizer.learn.cpu.Saturation;
import io.productify.optimizer.learn.trial.Allowance;
import io.productify.optimizer.learn.trial.Trial;
import io.productify.optimizer.plan.engine.Fleet;
import io.productify.optimizer.plan.request.PlanningContext;
import io.productify.optimizer.plan.safety.Floor;
import io.productify.optimizer.plan.safety.SafetyState;
import io.productify.optimizer.plan.safety.UtilizationGuard;
import java.util.List;
import java.util.stream.Stream;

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

  /** Returns the newest use of CPU. */
  Saturation.Snapshot use(CpuWindow cpu) {
    return Saturation.Snapshot.of(cpu)
        .withAtLeast(
            known.utilization().settledReplicas(fleet.running(), context.now().getEpochSecond()));
  }

  /** Returns the state of the test against a full resource, and of another one. */
  UtilizationGuard.Tests tests(Saturation saturation, boolean open, boolean ineffective) {
    if (open || saturation.test().isOpen()) {
      return UtilizationGuard.Tests.OPEN;
    }
    return ineffective || saturation.test().isPaused(context.now().getEpochSecond())
        ? UtilizationGuard.Tests.INEFFECTIVE
        : UtilizationGuard.Tests.NONE;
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

  /** Adds the floors of the {@link UtilizationGuard} to a lesson, unless prices decide the plan. */
  Lesson checked(Lesson lesson, UtilizationGuard.Reading reading) {
    if (context.parameters().serviceLevel() == 0) {
      return lesson;
    }
    UtilizationGuard.Situation now =
        new UtilizationGuard.Situation(
            context.now().getEpochSecond(),
            context.standing(fleet),
            allowance(),
            context.startupSeconds());
    UtilizationGuard next = known.utilization().after(reading, now);
    return lesson.withLast(
        lesson.next().safety().with(next),
        Stream.concat(
                Stream.of(next.againstRemovals(reading, now)),
                next
                    .aboveTheCeiling(reading)
                    .map(added -> added.at(floor(added.replicas())))
                    .stream())
            .toList());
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
        List.of(Floor.ofAnOutage(kept)));
  }
}
