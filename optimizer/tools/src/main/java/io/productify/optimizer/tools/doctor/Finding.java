package io.productify.optimizer.tools.doctor;

/** The result of one check; unless it is ok, the text has the remedy. */
record Finding(State state, String subject, String text) {

  /** The effect of a finding. */
  enum State {
    OK,
    /** A feature is not available, or a count may be too high. */
    NOTE,
    /** There is no plan, or none that follows the load. */
    FAULT
  }

  static Finding ok(String subject, String text) {
    return new Finding(State.OK, subject, text);
  }

  static Finding note(String subject, String text) {
    return new Finding(State.NOTE, subject, text);
  }

  static Finding fault(String subject, String text) {
    return new Finding(State.FAULT, subject, text);
  }

  boolean isFault() {
    return state == State.FAULT;
  }
}
