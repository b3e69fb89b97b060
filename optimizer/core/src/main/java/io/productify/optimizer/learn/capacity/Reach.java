package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;

/**
 * Tells how far plans and probes may go beyond the rate that a {@link CapacityModel} has proven.
 */
record Reach(CapacityModel model, Conditions conditions) {

  /** At a stretch this far above 1, the room for an untried rate has halved. */
  private static final double FIRST_WAITING = 0.1;

  /** Returns the share by which the capacity may exceed the proven rate. */
  double margin() {
    return Math.min(CapacityModel.MARGIN, room(model.stretch()) / 2);
  }

  /** Returns the share of the replicas that one step of a probe removes. */
  double probeStep() {
    return model.isRegaining() && !model.limit().isKnown()
        ? Math.min(1 - 1 / CapacityModel.MAX_RISE, room(model.stretch()) / 2)
        : margin();
  }

  /**
   * Returns the highest rate that a probe may try after a healthy window. A latency lets replicas
   * run so near saturation that only the window's own waiting tells how much room is left.
   */
  double after(Sample window) {
    double reach =
        Math.max(
            byCpu(window),
            highest(model.isRegaining() ? window.load() : 0, window.endEpochSecond()));
    double own = room(Math.max(1, model.knee(conditions.objective()).stretch(window)));
    return conditions.objective().latency().isPresent()
        ? Math.min(reach, Math.max(model.proven(), window.rate() * (1 + own)))
        : reach;
  }

  /**
   * Returns the rate to which a probe may go in one step, because CPU shows room. A pool may fill
   * first, so the step is shorter the longer requests wait.
   */
  double byCpu(Sample window) {
    double stretch = Math.max(model.stretch(), model.knee(conditions.objective()).stretch(window));
    long now = window.endEpochSecond();
    return Math.min(
        Math.min(conditions.lightRate(), window.rate() * (1 + 2 * room(stretch))),
        Math.min(model.suspect().clearlyBelow(now), model.limit().reach(model.proven(), 0, now)));
  }

  /** Returns the highest rate that the plan may scale down to. */
  double safeRate(long epochSecond) {
    double rate =
        Math.min(
            model.suspect().clearlyBelow(epochSecond),
            Math.max(highest(0, epochSecond), (1 + CapacityModel.MARGIN) * model.proven()));
    // Requests may have become dearer since the last window.
    double inProgress = Math.max(Slowness.MIN_IN_PROGRESS, model.inProgress());
    return Math.min(rate, Slowness.KNEE * inProgress / conditions.waitingSeconds());
  }

  /**
   * Returns the highest rate that fewer replicas may lead to.
   *
   * @param load that of a probe which regains a former rate; else 0
   */
  private double highest(double load, long epochSecond) {
    double light =
        Math.max(
            Slowness.MIN_IN_PROGRESS / model.unloaded().seconds(),
            load > 0 ? CapacityModel.LIGHT_LOAD * model.possibleRate() : 0);
    double untried = Math.max(model.proven() * (1 + room(model.stretch())), light);
    return Math.min(
        Math.min(untried, model.suspect().clearlyBelow(epochSecond)),
        model.limit().reach(model.proven(), load, epochSecond));
  }

  /**
   * Returns the share by which the rate may grow untried: a half while no request waits, and less
   * the longer they do. It ends at the knee, unless a latency allows more.
   */
  private double room(double stretch) {
    double toEnd =
        conditions.objective().latency().isPresent() ? 0 : (stretch - 1) / (Slowness.KNEE - 1);
    return Math.max(0, 1 - toEnd * toEnd) / 2 / (1 + (stretch - 1) / FIRST_WAITING);
  }
}
