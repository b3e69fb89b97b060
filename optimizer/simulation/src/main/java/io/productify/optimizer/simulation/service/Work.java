package io.productify.optimizer.simulation.service;

import io.productify.optimizer.simulation.fault.Events;
import io.productify.optimizer.simulation.fault.Fault;
import java.util.SplittableRandom;
import org.apache.commons.math3.special.Erf;
import org.apache.commons.math3.util.FastMath;

/** Draws the time for which a request holds a worker, and whether it fails. */
final class Work {

  private static final double COLD_FACTOR = 3;
  private static final double COSTLY_FACTOR = 20;
  private static final double CONTENDING_SHARE = 0.05;

  private final ServiceProfile profile;
  private final SplittableRandom random;
  private final Quantiles factors;
  private final long seed;
  private double speed = 1;
  private double poolShare = 1;
  private double costlyShare;
  private double stallSeconds;
  private double sharedSeconds;
  private double sharedFreeAt;
  private double failing;
  private double awaitedSeconds;
  private double load;
  private double allRoutes;

  /** Seconds for which the requests of this step have waited for a worker. */
  private double waited;

  /** Seconds of work in this step, without the waits for dependencies. */
  private double spent;

  Work(ServiceProfile profile, SplittableRandom random, long seed) {
    this.seed = seed;
    this.profile = profile;
    this.random = random;
    this.factors =
        new Quantiles(
            share -> FastMath.exp(profile.sigma * Math.sqrt(2) * Erf.erfInv(2 * share - 1)));
  }

  void beginStep(Events events, long now, int seconds, double requestsPerSecond) {
    load = requestsPerSecond;
    allRoutes = profile.noise.requests(load);
    awaitedSeconds = profile.waitSeconds * noise(NoiseProfile.Of.AWAITING, now);
    waited = 0;
    speed = events.amount(Fault.RELEASE, now).orElse(1) / noise(NoiseProfile.Of.WORK, now);
    poolShare =
        events.amount(Fault.SMALLER_POOL, now).orElse(1)
            * events.amount(Fault.RESIZE, now).orElse(1);
    costlyShare = events.amount(Fault.COSTLY_REQUESTS, now).orElse(0);
    stallSeconds = events.amount(Fault.SLOW_DEPENDENCY, now).orElse(0);
    sharedSeconds = 1 / events.amount(Fault.SHARED_LIMIT, now).orElse(Double.POSITIVE_INFINITY);
    failing =
        profile.errorShare * noise(NoiseProfile.Of.ERRORS, now)
            + events.mean(Fault.FAILING_DEPENDENCY, now, seconds);
    spent = 0;
  }

  /** Fails more requests of this step for each replica that the database has no connections for. */
  void contend(double surplusReplicas) {
    failing += Math.max(0, surplusReplicas) * CONTENDING_SHARE;
  }

  int workers() {
    return Math.max(1, (int) Math.round(poolShare * profile.workers));
  }

  /** Returns the time at which a worker is done with a request. */
  double doneAt(double begin, double replicaAgeSeconds, double replicaSpeed) {
    double cold =
        replicaAgeSeconds < profile.warmUpSeconds
            ? 1 - replicaAgeSeconds / profile.warmUpSeconds
            : 0;
    double seconds =
        profile.workSeconds
            * factors.draw(random)
            * (1 + (COLD_FACTOR - 1) * cold)
            / (speed * replicaSpeed);
    seconds *= costlyShare > 0 && random.nextDouble() < costlyShare ? COSTLY_FACTOR : 1;
    for (NoiseProfile.Route route : profile.noise.routes) {
      seconds *= isOf(route) ? route.work() : 1;
    }
    spent += seconds;
    sharedFreeAt = sharedSeconds > 0 ? Math.max(sharedFreeAt + sharedSeconds, begin) : begin;
    return sharedFreeAt + stallSeconds + seconds;
  }

  boolean failsAtOnce() {
    return profile.failsFast && random.nextDouble() < failing;
  }

  Clients.End end() {
    double drawn = random.nextDouble();
    double afterWork = profile.failsFast ? 0 : failing;
    return drawn < afterWork
        ? Clients.End.FAILED
        : drawn < afterWork + profile.leavingShare ? Clients.End.LEFT : Clients.End.ANSWERED;
  }

  double spentSeconds() {
    return spent;
  }

  double noise(NoiseProfile.Of quantity, long now) {
    return profile.noise.factor(quantity, seed, now);
  }

  private boolean isOf(NoiseProfile.Route route) {
    return allRoutes * random.nextDouble() < route.rate(load);
  }

  /** Draws the time of a response in which it holds no worker. */
  double secondsWithoutAWorker() {
    double seconds = awaitedSeconds;
    for (NoiseProfile.Route route : profile.noise.routes) {
      seconds -= isOf(route) ? route.openSeconds() * StrictMath.log(1 - random.nextDouble()) : 0;
    }
    return seconds;
  }

  void countWaiting(double seconds) {
    waited += seconds;
  }

  /** Returns the waiting of this step, as a multiple of its work. */
  double waiting() {
    return spent > 0 ? waited / spent : 0;
  }
}
