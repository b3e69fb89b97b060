package io.productify.optimizer.capacity;

import io.productify.optimizer.headroom.Checkpoint;
import java.util.stream.IntStream;

/**
 * The requests of the last days by the rate of one replica, with their bad ones and their response
 * times: a load test that production has run. Its buckets are 2.5 % wide, and follow the capacity
 * from 0.45 to 1.45 times of it. Not thread-safe.
 */
final class RateHistogram {

  static final int BUCKETS = 48;

  private static final int BELOW_CAPACITY = 32;
  private static final double WIDTH = Math.log(1.025);

  /** After a day a request counts half. */
  private static final double HALF_LIFE_SECONDS = 86_400;

  /** With fewer requests a mean response time is chance. */
  private static final int TIMED_REQUESTS = 200;

  /** The requests of each bucket, then the bad ones, then the seconds of all. */
  private final float[] sums;

  private long first;

  RateHistogram() {
    this(new float[3 * BUCKETS], 0);
  }

  private RateHistogram(float[] sums, long first) {
    this.sums = sums;
    this.first = first;
  }

  RateHistogram copy() {
    return new RateHistogram(sums.clone(), first);
  }

  void exchange(Checkpoint state) {
    first = state.whole("first", first);
    state.all("sums", sums);
  }

  double requests(int bucket) {
    return sums[bucket];
  }

  /**
   * Returns the bad requests beyond those that are bad at any load; by chance it may be negative.
   */
  double bad(int bucket) {
    return sums[BUCKETS + bucket];
  }

  /** Returns the mean response time of a bucket; 0 if it is not known. */
  double responseSeconds(int bucket) {
    return bucket < 0 || bucket >= BUCKETS || sums[bucket] < TIMED_REQUESTS
        ? 0
        : sums[2 * BUCKETS + bucket] / sums[bucket];
  }

  /** Returns the response time at the lowest rate that has one; 0 if none has. */
  double unloadedSeconds() {
    return IntStream.range(0, BUCKETS)
        .mapToDouble(this::responseSeconds)
        .filter(seconds -> seconds > 0)
        .findFirst()
        .orElse(0);
  }

  /** Returns the rate in the middle of a bucket. */
  double rate(int bucket) {
    return Math.exp(logRate(bucket));
  }

  double logRate(int bucket) {
    return (first + bucket + 0.5) * WIDTH;
  }

  /** Returns the bucket of a rate, which may lie outside the histogram. */
  int bucket(double rate) {
    return (int) (Math.floor(Math.log(rate) / WIDTH) - first);
  }

  /** Adds requests. Good ones above all buckets count in the last; others outside are dropped. */
  void add(double rate, double requests, double bad, double responseSeconds) {
    int bucket = bad > 0 ? bucket(rate) : Math.min(BUCKETS - 1, bucket(rate));
    if (bucket >= 0 && bucket < BUCKETS) {
      sums[2 * BUCKETS + bucket] +=
          (float) (requests * (responseSeconds > 0 ? responseSeconds : responseSeconds(bucket)));
      sums[bucket] += (float) requests;
      sums[BUCKETS + bucket] += (float) bad;
    }
  }

  /** Moves the buckets to a capacity. */
  void center(double capacity) {
    int shift = bucket(capacity) - BELOW_CAPACITY;
    float[] before = sums.clone();
    for (int at = 0; at < sums.length; at++) {
      long from = (long) (at % BUCKETS) + shift;
      sums[at] = from >= 0 && from < BUCKETS ? before[at + shift] : 0;
    }
    first += shift;
  }

  /** Moves the buckets to a capacity, but keeps a higher rate in them if both fit. */
  void cover(double capacity, double rate) {
    double lowest = rate * Math.exp(-WIDTH * (BUCKETS - BELOW_CAPACITY - 2));
    center(Math.min(Math.max(capacity, lowest), 1.5 * capacity));
  }

  /** Forgets the requests from a bucket upwards. */
  void clearFrom(int bucket) {
    for (int at = 0; at < sums.length; at++) {
      sums[at] = at % BUCKETS >= bucket ? 0 : sums[at];
    }
  }

  void fade(int seconds) {
    float kept = (float) Math.pow(0.5, seconds / HALF_LIFE_SECONDS);
    for (int at = 0; at < sums.length; at++) {
      sums[at] *= kept;
    }
  }
}
