package io.productify.optimizer.simulation.service;

import java.util.Arrays;
import java.util.OptionalDouble;
import java.util.SplittableRandom;
import org.apache.commons.math3.special.Gamma;

/**
 * The answers of a simulated replica at a load, in the steady state of its queue. With c workers, K
 * places and the load u as a share of the throughput (Gross and Harris, Fundamentals of Queueing
 * Theory, M/M/c/K):
 *
 * <pre>
 *   p[n] = p[n - 1] * u * c / min(n, c)      refused = p[K]
 * </pre>
 *
 * <p>A slower release lowers the throughput, and stretches all times by the same factor. Immutable.
 */
public final class ReplicaModel {

  /** Share of the requests that a replica with a queue fails at any load. */
  private static final double BACKGROUND = 1e-4;

  private static final double RESCALE_ABOVE = 1e100;

  private final ReplicaKind kind;
  private final double throughput;

  /** The chance of a slow answer, by the requests that a new one finds in the replica. */
  private final double[] slowBehind;

  /**
   * The fate of the requests at one load.
   *
   * @param failedShare share that is refused or fails
   * @param slowShare share that is answered too late
   * @param responseSeconds mean time of all answers, in which a refusal takes none
   */
  public record Answers(double failedShare, double slowShare, double responseSeconds) {

    /** Returns the share that is not good for a client. */
    public double badShare() {
      return Math.min(1, failedShare + slowShare);
    }
  }

  /**
   * @param throughput requests per second of a saturated replica, above 0
   * @param latencySeconds answers that take longer are slow; empty if none is
   */
  public ReplicaModel(ReplicaKind kind, double throughput, OptionalDouble latencySeconds) {
    this.kind = kind;
    this.throughput = throughput;
    this.slowBehind = new double[kind.workers + kind.waiting];
    latencySeconds.ifPresent(
        seconds -> Arrays.setAll(slowBehind, found -> slowBehind(found, seconds * throughput)));
  }

  /** The wait is the time of some departures, and the own work is exponential. */
  private double slowBehind(int found, double latency) {
    int departures = found - kind.workers + 1;
    if (departures <= 0) {
      return Math.exp(-latency / kind.workers);
    }
    double stays = 1 - 1.0 / kind.workers;
    if (stays == 0) {
      return Gamma.regularizedGammaQ(departures + 1, latency);
    }
    double inWork =
        Math.log(Gamma.regularizedGammaP(departures, stays * latency))
            - latency / kind.workers
            - departures * Math.log(stays);
    return Gamma.regularizedGammaQ(departures, latency) + Math.exp(inWork);
  }

  /** Returns the answers of some replicas that share a load evenly. */
  public Answers at(double requestsPerSecond, double replicas) {
    double work = kind.workers / throughput;
    if (replicas == 0) {
      return new Answers(requestsPerSecond > 0 ? 1 : 0, 0, work);
    }
    double load = requestsPerSecond / replicas / throughput;
    if (kind == ReplicaKind.IDEAL) {
      return new Answers(Math.max(0, 1 - 1 / load), 0, work);
    }
    double weight = 1;
    double all = 0;
    double slow = 0;
    double seconds = 0;
    for (int found = 0; found < slowBehind.length; found++) {
      all += weight;
      slow += weight * slowBehind[found];
      seconds += weight * (work + Math.max(0, found - kind.workers + 1) / throughput);
      weight *= load * kind.workers / Math.min(found + 1, kind.workers);
      if (weight > RESCALE_ABOVE) {
        all /= weight;
        slow /= weight;
        seconds /= weight;
        weight = 1;
      }
    }
    all += weight;
    return new Answers(Math.min(1, weight / all + BACKGROUND), slow / all, seconds / all);
  }

  /**
   * Returns what a counter shows of some requests: whole numbers, drawn around the expected ones.
   *
   * @param dependencyShare share of the other requests that a dependency fails
   * @param seed the same seed gives the same numbers
   */
  public static Answers counted(
      Answers expected, double requests, double dependencyShare, long seed) {
    SplittableRandom random = new SplittableRandom(seed);
    double failing = expected.failedShare() + dependencyShare * (1 - expected.failedShare());
    return requests < 1
        ? expected
        : new Answers(
            drawn(failing, requests, random),
            drawn(expected.slowShare(), requests, random),
            expected.responseSeconds());
  }

  /** Draws a binomial share: as a normal one if many are expected, else as a Poisson count. */
  private static double drawn(double share, double requests, SplittableRandom random) {
    return Math.min(1, count(share * requests, share, random) / requests);
  }

  /**
   * Draws the number of events with a mean, each of which has a chance; with 0 they are Poisson.
   */
  static double count(double mean, double share, SplittableRandom random) {
    double count = 0;
    if (mean > 30) {
      count = Math.rint(mean + Math.sqrt(mean * Math.max(0, 1 - share)) * random.nextGaussian());
    } else {
      for (double time = random.nextExponential(); time < mean; time += random.nextExponential()) {
        count++;
      }
    }
    return Math.max(0, count);
  }
}
