package io.productify.optimizer.learn.capacity;

/** The fullness of the replicas of a sample. The higher it is, the less a rate limiter explains. */
enum Fullness {
  ROOM,
  /** More requests are in progress than ever served well, or refusals replace answers. */
  LIKELY_FULL,
  /** Requests wait. */
  FULL;

  /** The answers fall by this share through the noise of the load. */
  private static final double LOAD_NOISE = 0.1;

  /**
   * @param limited the refusals per second that are known to be a rate limiter's
   */
  static Fullness of(Sample sample, double limited, LearnedReplica model, Objective objective) {
    if (model.knee(objective).queues(sample)) {
      return FULL;
    }
    return model.isFull(sample) || refusalsReplaceAnswers(sample, limited, model)
        ? LIKELY_FULL
        : ROOM;
  }

  /** Retries multiply the refusals, so a fall of the answers by a quarter of them is enough. */
  static boolean refusalsReplaceAnswers(Sample sample, double limited, LearnedReplica model) {
    double unanswered = model.lastLoad() - (sample.load() - sample.refused());
    double refused = sample.refused() - limited;
    return unanswered > Math.max(LOAD_NOISE * model.lastLoad(), refused / 4)
        && refused > unanswered / 2;
  }
}
