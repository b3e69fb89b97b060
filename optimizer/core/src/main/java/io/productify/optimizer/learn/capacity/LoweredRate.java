package io.productify.optimizer.learn.capacity;

import io.productify.optimizer.learn.Checkpoint;

/** Reads the lines in which releases up to 0.3.0 have saved a single shortage. */
record LoweredRate(Checkpoint state) {

  /** The rate before that shortage becomes the proven one, and the rate after it the cap. */
  LearnedReplica asACap(LearnedReplica saved) {
    if (!state.has("former_rate") || !saved.hasBegun()) {
      return saved;
    }
    ProvenRate lowered = saved.provenRate();
    double factor = state.number("former_rate", 0) / lowered.load().rate();
    Checkpoint harm = state.part("suspect");
    boolean holds =
        harm.number("rate", 0) > 0
            && Backoff.NONE.exchange(harm).holds(saved.lastServed().endEpochSecond());
    double cap =
        Math.min(
            factor > 1 ? saved.trusted() : Double.POSITIVE_INFINITY,
            holds ? harm.number("rate", 0) / (1 + ProvenRate.MARGIN) : Double.POSITIVE_INFINITY);
    return saved
        .with(
            factor > 1
                ? lowered
                    .with(lowered.load().times(factor))
                    .withStretch(state.number("former_stretch", 1))
                : lowered)
        .with(
            saved
                .failures()
                .with(
                    Double.isFinite(cap)
                        ? new Cap(cap, new Backoff(0, Cap.FIRST_SECONDS))
                        : Cap.NONE));
  }
}
