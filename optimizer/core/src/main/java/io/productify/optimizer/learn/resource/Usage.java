package io.productify.optimizer.learn.resource;

import io.productify.optimizer.learn.Checkpoint;

/**
 * The requests of all replicas in some time, and their use of one resource.
 *
 * @param use core-seconds or slot-seconds
 * @param responseSeconds the sum of the response times
 */
public record Usage(double seconds, double requests, double use, double responseSeconds) {
  static final Usage NONE = new Usage(0, 0, 0, 0);

  /** Adds a later time, and keeps a share of this one. */
  Usage plus(Usage later, double kept) {
    return new Usage(
        kept * seconds + later.seconds,
        kept * requests + later.requests,
        kept * use + later.use,
        kept * responseSeconds + later.responseSeconds);
  }

  Usage usingAtMost(double most) {
    return new Usage(seconds, requests, Math.min(use, most), responseSeconds);
  }

  double meanResponseSeconds() {
    return responseSeconds / requests;
  }

  Usage exchange(Checkpoint state, String name) {
    double[] values = {seconds, requests, use, responseSeconds};
    state.all(name, values);
    return new Usage(values[0], values[1], values[2], values[3]);
  }
}
