package io.productify.e2e.stand;

import java.time.Instant;

/**
 * One request as the client saw it.
 *
 * @param due when the request was to be sent; a client that is late does not hide the wait
 * @param status of the answer; 0 if none came
 */
public record Answer(Instant due, int status) {

  /** Returns whether the status is 2xx. */
  public boolean isServed() {
    return status / 100 == 2;
  }

  /** Returns whether it was due in this time, without its end. */
  public boolean isBetween(Instant from, Instant to) {
    return !due.isBefore(from) && due.isBefore(to);
  }
}
