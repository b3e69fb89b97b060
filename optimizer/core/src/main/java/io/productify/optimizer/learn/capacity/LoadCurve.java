package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The requests of the last days by the rate of one replica, from 0.45 to 1.45 times its capacity.
 * It shows people the knee, and tells the headroom what too much load costs: in a queue, the odds
 * of a bad request are nearly a power of the load. Not thread-safe.
 */
final class LoadCurve {

  /** The layout of the saved sums. Two thirds of the buckets lie below the capacity. */
  private static final int BUCKETS = 48;

  private static final double WIDTH = Math.log(1.025);

  /** The power until one is seen: a fifth too much load fails a fifth of the requests at 99.9 %. */
  private static final double FIRST_POWER = 30;

  /** With a latency, a twentieth too much makes most answers of a pool late. */
  private static final double LATENCY_POWER = 150;

  /** Far above the capacity the surplus fails, whatever the power is. */
  private static final double HIGHEST_FITTED_LOAD = 1.25;

  /** The weight of one sample in the power. */
  private static final double FIT_WEIGHT = 0.1;

  /** The requests of each bucket, then the bad ones, then the seconds of all. */
  private float[] sums = new float[3 * BUCKETS];

  private long first;

  /** The power that was seen, as a multiple of the first. */
  private double steepness = 1;

  LoadCurve copy() {
    LoadCurve copy = new LoadCurve();
    copy.sums = sums;
    copy.first = first;
    copy.steepness = steepness;
    return copy;
  }

  void exchange(Checkpoint state) {
    first = state.whole("first", first);
    steepness = state.number("steepness", steepness);
    sums = sums.clone();
    state.all("sums", sums);
  }

  /** Adds a sample with its share of bad requests. Earlier ones count half after a day. */
  void add(Sample sample, double share, double capacity) {
    long shift = bucket(capacity) - 2 * BUCKETS / 3;
    float kept = (float) Math.pow(0.5, (double) sample.seconds() / Duration.ofDays(1).toSeconds());
    float[] moved = new float[sums.length];
    for (int at = 0; at < sums.length; at++) {
      long from = at % BUCKETS + shift;
      moved[at] = from >= 0 && from < BUCKETS ? kept * sums[at + (int) shift] : 0;
    }
    sums = moved;
    first += shift;
    int at = (int) bucket(sample.rate());
    if (at >= 0 && at < BUCKETS) {
      sums[at] += (float) sample.requests();
      sums[BUCKETS + at] += (float) (sample.requests() * share);
      sums[2 * BUCKETS + at] += (float) (sample.requests() * sample.responseSeconds());
    }
  }

  private long bucket(double rate) {
    return (long) Math.floor(Math.log(rate) / WIDTH) - first;
  }

  void clear() {
    sums = new float[sums.length];
  }

  List<Capacity.Point> points() {
    return IntStream.range(0, BUCKETS)
        .filter(at -> sums[at] >= 1)
        .mapToObj(at ->
            new Capacity.Point(
                Math.exp((first + at + 0.5) * WIDTH),
                sums[at],
                Math.max(0, Math.min(1, sums[BUCKETS + at] / sums[at])),
                sums[2 * BUCKETS + at] / sums[at]))
        .toList();
  }

  /** Moves the power towards a bad share at a load a little above the capacity, which is 1. */
  void fit(double load, double share, Objective objective) {
    if (load > ProvenRate.SAME_RATE && load < HIGHEST_FITTED_LOAD && share > objective.allowed()) {
      steepness *= Math.pow(Math.log(loadAt(share, objective)) / Math.log(load), FIT_WEIGHT);
    }
  }

  /** A queue may make all answers late, but little more than the surplus load fails. */
  double badShare(double load, Objective objective) {
    double share = 1 - 1 / (1 + odds(objective.allowed()) * Math.pow(load, power(objective)));
    return objective.latency().isPresent() || load < 1
        ? share
        : Math.min(share, objective.allowed() + 1 - 1 / load);
  }

  /** The inverse of {@link #badShare}. */
  private double loadAt(double share, Objective objective) {
    return Math.pow(
        Math.max(2, odds(Math.min(share, 1 - objective.allowed())) / odds(objective.allowed())),
        1 / power(objective));
  }

  private double power(Objective objective) {
    return steepness * (objective.latency().isPresent() ? LATENCY_POWER : FIRST_POWER);
  }

  private static double odds(double share) {
    return share / (1 - share);
  }
}
