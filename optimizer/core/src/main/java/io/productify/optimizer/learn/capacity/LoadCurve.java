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

  /** At this power a fifth too much load fails a fifth of the requests at 99.9 %. */
  private static final double POWER = 30;

  /** With a latency, a twentieth too much makes most answers of a pool late. */
  private static final double LATENCY_POWER = 150;

  /** The requests of each bucket, then the bad ones, then the seconds of all. */
  private float[] sums = new float[3 * BUCKETS];

  private long first;

  LoadCurve copy() {
    LoadCurve copy = new LoadCurve();
    copy.sums = sums;
    copy.first = first;

    return copy;
  }

  void exchange(Checkpoint state) {
    first = state.whole("first", first);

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

  /** A queue may make all answers late, but little more than the surplus load fails. */
  static double badShare(double load, Objective objective) {
    double odds =
        objective.allowed()
            / (1 - objective.allowed())
            * Math.pow(load, objective.latency().isPresent() ? LATENCY_POWER : POWER);
    double share = 1 - 1 / (1 + odds);
    return objective.latency().isPresent() || load < 1
        ? share
        : Math.min(share, objective.allowed() + 1 - 1 / load);
  }
}
