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
    double before = state.number("former_rate", 0);
    double factor = before / lowered.highest();
    Limit harm = Limit.NONE.exchange(state.part("suspect"));
    double cap =
        Math.min(
            factor > 1 ? saved.capacity() : Double.POSITIVE_INFINITY,
            harm.backoff().holds(saved.lastServed().endEpochSecond())
                ? harm.rate() / (1 + ProvenRate.MARGIN)
                : Double.POSITIVE_INFINITY);
    return new LearnedReplica(
        saved.baseline(),
        factor > 1
            ? new ProvenRate(
                before,
                factor * lowered.concurrencyLimit(),
                Math.max(before, lowered.planned()),
                state.number("former_stretch", 1),
                lowered.sinceEpochSecond(),
                lowered.limit())
            : lowered,
        Double.isFinite(cap) ? new Cap(cap, new Backoff(0, Cap.FIRST_SECONDS)) : Cap.NONE,
        saved.lastServed(),
        saved.bottleneck());
  }
}
