package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;

/**
 * A scale-down test. It runs fewer replicas than the plan to prove a higher rate: headroom and
 * rounding keep replicas from ever seeing one. Immutable.
 *
 * @param replicas 0 between two probes
 * @param sinceEpochSecond when this step or this pause began
 * @param peak the load that the last step was chosen for
 * @param repeats the probes in a row that have followed one without a proof
 * @param enough the count of the last step that was served well, until a harm or a scale-up; else 0
 */
public record Probe(int replicas, long sinceEpochSecond, double peak, int repeats, int enough) {

  static final Probe NONE = new Probe(0, 0, 0, 0, 0);

  /** A step that has proven nothing within this time ends. */
  private static final int LONGEST_STEP_SECONDS = 1200;

  private static final int SHORTEST_PAUSE_SECONDS = 600;

  /** The newest load is the rate of about this time. */
  private static final double RATE_SECONDS = 30;

  /** A load that grows by more than this factor ends a probe. */
  private static final double RISE = 1.1;

  /**
   * The replicas and their load, requests per second.
   *
   * @param lowest the fewest that the limits allow
   * @param spare those that must be able to fail
   * @param newest the load of the last step, which shows a rise first
   * @param peak the highest load of two minutes in the last half hour
   * @param held whether another autoscaler keeps more replicas than the plan
   */
  public record Situation(
      long epochSecond,
      int running,
      int lowest,
      int spare,
      double load,
      double newest,
      double peak,
      boolean held) {}

  Probe ended(long epochSecond) {
    return new Probe(0, replicas > 0 ? epochSecond : sinceEpochSecond, peak, repeats, 0);
  }

  /** Forgets that the count was enough, because requests were lost with it after the probe. */
  Probe afterLosses() {
    return replicas > 0 ? this : new Probe(0, sinceEpochSecond, peak, repeats, 0);
  }

  /**
   * Takes the next step if the last was served well, and the load has not risen since.
   *
   * @param served the healthy window that has just ended, if there is one
   */
  Probe next(Situation now, Optional<Sample> served, LearnedReplica model, Conditions conditions) {
    long age = Math.abs(now.epochSecond - sinceEpochSecond);
    if (replicas > 0 && (age > LONGEST_STEP_SECONDS || rises(peak, now.load))) {
      // A step that another autoscaler has prevented does not lengthen the pause. Without a peak,
      // the shortest pause follows.
      return now.held
          ? new Probe(0, now.epochSecond, 0, 0, 0)
          : new Probe(0, now.epochSecond, peak, repeats, enough);
    }
    double load = served.map(window -> window.rate() * window.replicas()).orElse(0.0);
    boolean due = replicas > 0 ? now.running <= replicas : age >= pauseSeconds(now, model);

    return due && served.isPresent() && !rises(load, now.load, now.newest)
        ? step(now, served.get(), model, conditions)
        : this;
  }

  /**
   * Ends the probe unless the fewest replicas that are safe would prove more than is known. While
   * utilization shows room for fewer, it waits for the next window, since this one may be slow by
   * chance.
   */
  private Probe step(Situation now, Sample served, LearnedReplica model, Conditions conditions) {
    double load = Math.min(now.peak, served.rate() * served.replicas());
    Reach reach = new Reach(model, conditions);
    double highest =
        Math.min(
            Math.min(conditions.objective().ceiling(), conditions.measured().ceilingRate()),
            reach.after(served));
    int fewest = Math.max(now.lowest, replicasFor(now, highest));
    double known =
        Math.min(model.capacity(), (replicas > 0 ? 1 : 1 + ProvenRate.MARGIN) * model.proven());
    if (fewest >= now.running || load / fewest <= ProvenRate.SAME_RATE * known) {
      double target = Math.min(conditions.objective().ceiling(), reach.likelyTarget());
      boolean hasRoom = target > 0 && Math.max(now.lowest, replicasFor(now, target)) < now.running;
      if (replicas == 0) {
        return this;
      }
      return hasRoom
          ? new Probe(replicas, sinceEpochSecond, peak, repeats, now.running)
          : new Probe(0, now.epochSecond, peak, repeats, now.running);
    }
    int step = reach.probeStep(now.running, served);
    int next =
        Math.min(
            replicasFor(now, Math.max(model.proven(), reach.byUtilization(served))),
            now.running - step);
    boolean inVain = sinceEpochSecond > model.evidence().sinceEpochSecond();
    int repeated = replicas == 0 ? repeats + 1 : repeats;
    return new Probe(
        Math.max(fewest, next),
        now.epochSecond,
        now.peak,
        inVain ? repeated : 0,
        replicas > 0 ? now.running : enough);
  }

  private static int replicasFor(Situation now, double rate) {
    return Math.max(1, (int) Math.ceil(now.peak / rate)) + now.spare;
  }

  /**
   * The pause is as long as probes had proven nothing before it, so it doubles up to a day. Hours
   * without any probe only triple it. At twice the load, other counts can be tried.
   */
  private long pauseSeconds(Situation now, LearnedReplica model) {
    long inVain = now.peak > 2 * peak ? 0 : sinceEpochSecond - model.evidence().sinceEpochSecond();
    return Math.max(
        SHORTEST_PAUSE_SECONDS,
        Math.min(
            Math.min(Duration.ofDays(1).toSeconds(), inVain),
            (long) (SHORTEST_PAUSE_SECONDS * Math.pow(3, repeats))));
  }

  /** Tells whether a load or a need rises by a tenth, and in a z-test for a Poisson rate. */
  public static boolean rises(double present, double... later) {
    double noise = Knee.SIGNIFICANT * Math.sqrt(present / RATE_SECONDS);
    return Arrays.stream(later).anyMatch(step -> step > Math.max(RISE * present, present + noise));
  }

  Probe exchange(Checkpoint state) {
    return new Probe(
        (int) state.whole("replicas", replicas),
        state.whole("since", sinceEpochSecond),
        state.number("peak", peak),
        (int) state.whole("repeats", repeats),
        (int) state.whole("enough", enough));
  }
}
