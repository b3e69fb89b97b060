package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.load.Slowness;

/**
 * Tells how far plans and probes may go beyond the rate that a {@link LearnedReplica} has proven.
 */
record Reach(LearnedReplica model, Conditions conditions) {

  /** At a stretch this far above 1, the room for an untried rate has halved. */
  private static final double FIRST_WAITING = 0.1;

  /** While no request waits, the rate may grow untried by this share. */
  private static final double MOST_ROOM = 0.5;

  /** Returns the share by which the capacity may exceed the proven rate. */
  double margin() {
    return Math.min(ProvenRate.MARGIN, room(model.stretch()) / 2);
  }

  /**
   * Returns the replicas that one step of a probe removes: up to a fifth while no rate has done
   * harm, and no request waits.
   */
  int probeStep(int running, Sample window) {
    double stretch = Math.max(model.stretch(), model.knee(conditions.objective()).stretch(window));
    double large = model.limit().isKnown() ? 0 : 2 * room(stretch) * (1 - 1 / ProvenRate.MAX_RISE);
    return Math.max((int) Math.ceil(margin() * running), (int) (large * running));
  }

  /**
   * Returns the highest rate that a probe may try after a healthy window. Noise may hide the first
   * waiting, so it counts as some. A latency lets replicas run so near saturation that only the
   * window's own waiting tells how much room is left.
   */
  double after(Sample window) {

    double own =
        room(
            Math.max(1, model.knee(conditions.objective()).stretch(window))
                + Math.min(FIRST_WAITING, model.baseline().noise().spread() / 2));
    double byWaiting = Math.max(model.proven(), window.rate() * (1 + own));
    double reach = Math.max(byUtilization(window), highest(window.endEpochSecond()));
    return Math.min(
        reach,
        conditions.objective().latency().isPresent()
            ? byWaiting
            : Math.max(
                Math.max(byUtilization(window), Slowness.MIN_IN_PROGRESS / model.seconds()),
                Math.max(byWaiting, model.proven() * (1 + own))));
  }

  /**
   * Returns the rate to which a probe may go in one step, because it is near the target of a
   * resource. Something else may fill first, so the step is shorter the longer requests wait.
   */
  double byUtilization(Sample window) {
    double stretch = Math.max(model.stretch(), model.knee(conditions.objective()).stretch(window));
    long now = window.endEpochSecond();
    return Math.min(
        Math.min(likelyTarget(), window.rate() * (1 + room(stretch))),
        Math.min(model.cap().lifted(now), model.limit().reach(model.proven(), now)));
  }

  /** Returns the rate at the target of the resource that is likely the limit; 0 without one. */
  double likelyTarget() {
    return model.isBoundByAResource(conditions) ? conditions.measured().targetRate() : 0;
  }

  /** Returns the highest rate that the plan may scale down to. */
  double safeRate(long epochSecond) {
    double rate =
        Math.min(
            (1 + ProvenRate.MARGIN) * model.cap().lifted(epochSecond),
            Math.max(highest(epochSecond), (1 + ProvenRate.MARGIN) * model.proven()));
    // Requests may have become dearer since the last window.
    double inProgress = Math.max(Slowness.MIN_IN_PROGRESS, model.inProgress());
    return Math.min(rate, Slowness.KNEE * inProgress / conditions.waitingSeconds());
  }

  /** Returns the highest rate that fewer replicas may lead to. */
  private double highest(long epochSecond) {
    double untried =
        Math.max(
            model.proven() * (1 + room(model.stretch())),
            Slowness.MIN_IN_PROGRESS / model.seconds());
    return Math.min(
        Math.min(untried, model.cap().lifted(epochSecond)),
        model.limit().reach(model.proven(), epochSecond));
  }

  /**
   * Returns the share by which the rate may grow untried: a half while no request waits, and less
   * the longer they do. It ends at the knee, unless a latency allows more. On the way to a stated
   * limit, only a window beyond the knee stops it. On the way to an exported one it falls in a
   * straight line, because a little waiting is then likelier noise than the sign of another limit.
   */
  private double room(double stretch) {
    if (model.statedCapacity(conditions) > model.proven()) {
      return MOST_ROOM;
    }
    double toKnee = (stretch - 1) / (Slowness.KNEE - 1);
    double toEnd = conditions.objective().latency().isPresent() ? 0 : toKnee;
    double byWaiting = Math.max(0, 1 - toEnd * toEnd) / (1 + (stretch - 1) / FIRST_WAITING);
    return MOST_ROOM * Math.max(byWaiting, likelyTarget() > model.proven() ? 1 - toKnee : 0);
  }
}
