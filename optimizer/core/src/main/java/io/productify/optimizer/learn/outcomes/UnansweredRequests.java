package io.productify.optimizer.learn.outcomes;

import io.productify.optimizer.learn.Checkpoint;

/**
 * All that is known about the refused and abandoned requests of an application. No part of it is
 * changed once it is in here.
 */
public record UnansweredRequests(Refusals refusals, Abandonment abandonment, ShedLoad shed) {

  /** Before the first request. */
  public static final UnansweredRequests NONE =
      new UnansweredRequests(new Refusals(), Abandonment.UNKNOWN, ShedLoad.NONE);

  /** Saves the state, or returns the saved one. The shed load is not saved. */
  public UnansweredRequests exchange(Checkpoint state) {
    Refusals copy = refusals.copy();
    copy.exchange(state.part("refused"));
    return new UnansweredRequests(copy, abandonment.exchange(state.part("abandoned")), shed);
  }
}
