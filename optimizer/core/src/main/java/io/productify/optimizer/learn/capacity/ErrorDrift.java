package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The few errors that a service always has, and how far their share drifts. They outlast an
 * incident, whose errors {@link Unloaded} has. Immutable.
 *
 * @param mean the failed share of the last hours, without bursts
 * @param variance that of this share, beyond chance
 * @param seconds the time that these are measured in
 * @param withRoom the failed share of replicas that had room; far more may be a lasting shortage
 */
record ErrorDrift(double mean, double variance, int seconds, double withRoom) {

  static final ErrorDrift NONE = new ErrorDrift(0, 0, 0, 0);

  private static final int MEMORY_SECONDS = 7200;

  /** Returns the failed share that comes at any load. */
  double share() {
    return Math.min(mean, 2 * withRoom);
  }

  /** Returns its standard deviation. That is the share itself at most, and until it is measured. */
  double deviation() {
    double unknown = 1 - (double) seconds / MEMORY_SECONDS;
    return Math.min(share(), Math.sqrt(Math.max(0, variance) + unknown * share() * share()));
  }

  /** Learns from a sample in which no request has waited or was refused. */
  ErrorDrift after(Sample sample) {
    double failed = sample.failedShare();
    double chance = failed / sample.requests();
    if (isBurst(sample)) {
      return this;
    }
    double weight = (double) sample.seconds() / (seconds + sample.seconds());
    double next = mean + weight * (failed - mean);
    return new ErrorDrift(
        next,
        variance + weight * ((failed - mean) * (failed - next) - chance - variance),
        Math.min(MEMORY_SECONDS, seconds + sample.seconds()),
        withRoom);
  }

  /** Learns from replicas that have room, at a light load or in a trial. */
  ErrorDrift afterRoom(Sample sample, double weight) {
    return isBurst(sample)
        ? this
        : new ErrorDrift(
            mean, variance, seconds, withRoom + weight * (sample.failedShare() - withRoom));
  }

  private boolean isBurst(Sample sample) {
    return sample.failedShare() - Math.sqrt(sample.failedShare() / sample.requests())
        > Unloaded.FEW_ERRORS + Knee.SIGNIFICANT * deviation();
  }

  ErrorDrift exchange(Checkpoint state) {
    return new ErrorDrift(
        state.number("mean", mean),
        state.number("variance", variance),
        (int) state.whole("seconds", seconds),
        state.number("with_room", withRoom));
  }
}
